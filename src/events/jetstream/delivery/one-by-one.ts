import { bytesPerBatchMax } from '../../batches.ts';
import type { StoredMessage } from '../api.ts';
import type { DeliveryOptions, DeliveryPorts } from './options.ts';

/** How often the next message is asked for while the servers do not agree on a consumer: far above the time that making one takes. */
export const oneByOneMs = 50;

/** Messages of one batch. */
const messagesPerBatchMax = 128;

/**
 * Reads message after message until there is a consumer. All servers have to agree on a consumer, and cannot while they have no leader. Or they may give it
 * to a server that has just died. Any replica answers here: one that is behind has no more yet, but leaves nothing out.
 */
export async function* readOneByOne(
  { api, stream, clock }: DeliveryPorts,
  { from, subject, signal }: DeliveryOptions,
  consumer: Promise<unknown>,
): AsyncGenerator<readonly StoredMessage[]> {
  const opened = new AbortController();
  const end = () => opened.abort();
  consumer.then(end, end);
  const stop = AbortSignal.any([opened.signal, signal]);
  let next = from;
  for (;;) {
    await clock.sleep(oneByOneMs, stop);
    const batch: StoredMessage[] = [];
    let bytes = 0;
    while (!stop.aborted && batch.length < messagesPerBatchMax && bytes < bytesPerBatchMax) {
      const asked = subject === undefined ? api.messageAnywhere(stream, next) : api.nextMessageAnywhere(stream, subject, next);
      const message = await asked.catch(() => undefined);
      if (message === undefined) break;
      batch.push(message);
      bytes += message.data.length;
      next = message.sequence + 1;
    }
    if (batch.length > 0) yield batch;
    if (stop.aborted) return;
  }
}
