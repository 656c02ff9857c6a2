import type { TracerProvider } from '@opentelemetry/api';

/** The source of a process's tracer. */
export interface Provider extends TracerProvider {
  /** Sends the remaining spans. It may never settle, so the caller needs a timeout. */
  finish(): Promise<void>;
}

interface GlobalApi {
  readonly trace?: TracerProvider & { getDelegate?(): { forceFlush?(): Promise<void> } };
}

/** All copies of `@opentelemetry/api` in a process share their state under this key. Reading it directly loads none of them. */
const globalApiKey = Symbol.for('opentelemetry.js.api.1');

/** Returns the tracer provider that the host application has registered, if any. It is flushed, but never shut down. */
export function findHostProvider(): Provider | undefined {
  const registered = (Reflect.get(globalThis, globalApiKey) as GlobalApi | undefined)?.trace;
  return (
    registered && { getTracer: (...args) => registered.getTracer(...args), finish: async () => registered.getDelegate?.().forceFlush?.() }
  );
}
