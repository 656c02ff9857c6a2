import type { ContextManager, TracerProvider } from '@opentelemetry/api';

/** The source of a process's tracer. */
export interface Provider extends TracerProvider {
  /** Sends the remaining spans. It may never settle, so the caller needs a timeout. */
  finish(): Promise<void>;
}

interface GlobalApi {
  readonly context?: ContextManager;
  readonly trace?: TracerProvider & { getDelegate?(): { forceFlush?(): Promise<void> } };
}

/**
 * All copies of `@opentelemetry/api` in a process share their state under this key. Reading it directly loads none of them, and also finds
 * what an older copy has registered, which our copy would ignore.
 */
const globalApiKey = Symbol.for('opentelemetry.js.api.1');
const readGlobalApi = () => Reflect.get(globalThis, globalApiKey) as GlobalApi | undefined;

/** Returns the context manager that the host application has registered, if any. It knows the application's active span. */
export function findHostContextManager(): ContextManager | undefined {
  return readGlobalApi()?.context;
}

/** Returns the tracer provider that the host application has registered, if any. It is flushed, but never shut down. */
export function findHostProvider(): Provider | undefined {
  const registered = readGlobalApi()?.trace;
  return (
    registered && { getTracer: (...args) => registered.getTracer(...args), finish: async () => registered.getDelegate?.().forceFlush?.() }
  );
}
