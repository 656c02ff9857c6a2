import { StreamRefused, type Batch, type Source } from '../../network/monitoring/trackers/message.ts';
import type { Clock } from '../../platform/clock.ts';

/** The pause before reconnecting. */
const retryMs = 1_000;

/**
 * Reconnects and resumes after a failure, until the signal aborts. Repeats of a failure are not reported.
 * @throws {StreamRefused}
 */
export async function* consumeSource(
  source: Source,
  onFailure: (message: string) => void,
  { clock, signal }: { readonly clock: Clock; readonly signal: AbortSignal },
): AsyncGenerator<Batch> {
  let cursor = await source.now();
  let lastFailure = '';
  while (!signal.aborted) {
    try {
      for await (const batch of source.read(cursor, signal)) {
        yield batch;
        ({ cursor } = batch);
        lastFailure = '';
      }
    } catch (error) {
      if (signal.aborted) return;
      if (error instanceof StreamRefused) throw error;
      const { message } = error as Error;
      if (message !== lastFailure) onFailure(message);
      lastFailure = message;
    }
    await clock.sleep(retryMs, signal);
  }
}
