import type { Clock } from './clock.ts';
import type { Logger } from './logger.ts';

interface Routine {
  readonly everyMs: number;
  /** The pause before the first round, if it is another. */
  readonly firstMs?: number;
  /** What the log says when a round fails after a good one. */
  readonly failure: string;
}

/** Does `round` again and again, until the returned function is called. A round may return in how many milliseconds the next is due, if sooner. */
export function repeat(
  { clock, logger }: { readonly clock: Clock; readonly logger: Logger },
  { everyMs, firstMs = everyMs, failure }: Routine,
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
      await clock.sleep(typeof nextMs === 'number' ? Math.min(nextMs, everyMs) : everyMs, signal);
    }
  }

  const running = run();
  return () => {
    stopping.abort();
    return running;
  };
}
