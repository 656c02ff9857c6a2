import { AsyncLocalStorage } from 'node:async_hooks';
import type { Span } from './tracer.ts';

/** Created for the first span, because it slows down every promise in the process. */
let storage: AsyncLocalStorage<Span | undefined> | undefined;

/** Returns the span of the enclosing `withSpan` or `inSpan`. */
export function activeSpan(): Span | undefined {
  return storage?.getStore();
}

/** Makes `span` the active span of `work` and of everything that it awaits. */
export function withSpan<T>(span: Span | undefined, work: () => T): T {
  if (span === undefined) return storage === undefined ? work() : storage.run(undefined, work);
  storage ??= new AsyncLocalStorage();
  return storage.run(span, () => span.enter(work));
}

/** Runs `work` with `span` active, and ends the span afterwards. `onResult` can add the outcome to the span. */
export function inSpan<T>(span: Span | undefined, work: () => Promise<T>, onResult?: (span: Span, result: T) => void): Promise<T> {
  if (span === undefined) return work();
  return withSpan(span, async () => {
    try {
      const result = await work();
      onResult?.(span, result);
      return result;
    } catch (error) {
      span.fail(errorTypeOf(error));
      throw error;
    } finally {
      span.end();
    }
  });
}

/** Returns one of Starling's error codes, or an SQLSTATE. Messages are omitted, because they quote stream names and rows. */
function errorTypeOf(error: unknown): string {
  const code = (error as { readonly code?: unknown } | undefined)?.code;
  return typeof code === 'string' && /^(?:[A-Z_]+|[0-9A-Z]{5})$/.test(code) ? code : '_OTHER';
}
