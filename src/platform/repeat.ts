import type { Clock } from './clock.ts';
import type { Logger } from './logger.ts';

export interface Schedule {
  readonly intervalMs: number;
  /** The delay before the first round. Defaults to `intervalMs`. */
  readonly firstMs?: number;
  /** The message to log when a round fails. Consecutive failures are logged only once. */
  readonly failure: string;
}

/**
 * Runs `round` periodically until the returned function is called. A round can return a delay in milliseconds to run the next one sooner.
 */
export function repeat(
  { clock, logger }: { readonly clock: Clock; readonly logger: Logger },
  { intervalMs, firstMs = intervalMs, failure }: Schedule,
  round: (signal: AbortSignal) => Promise<unknown>,
): () => Promise<void> {
  const stopping = new AbortController();
  const { signal } = stopping;

  async function run(): Promise<void> {
    let isFailing = false;
    await clock.sleep(firstMs, signal);
    while (!signal.aborted) {
      let nextMs: unknown;
      try {
        nextMs = await round(signal);
        isFailing = false;
      } catch (cause) {
        if (!isFailing && !signal.aborted) logger.warn({ error: String(cause) }, failure);
        isFailing = true;
      }
      await clock.sleep(typeof nextMs === 'number' ? Math.min(nextMs, intervalMs) : intervalMs, signal);
    }
  }

  const running = run();
  return () => {
    stopping.abort();
    return running;
  };
}
