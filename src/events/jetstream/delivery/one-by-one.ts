import { bytesPerBatchMax } from '../../batches.ts';
import type { StoredMessage } from '../api.ts';
import type { DeliveryOptions, DeliveryPorts } from './options.ts';

/** The polling interval while there is no consumer. Creating one normally takes much less time than this. */
export const pollIntervalMs = 50;

const messagesPerBatchMax = 128;

/**
 * Polls for messages individually until the consumer is ready. Creating a consumer requires consensus, so it stalls while the cluster has
 * no leader, or if the consumer is assigned to a server that has just died.
 * Any replica can serve these reads: a stale one may lack the newest messages, but it has no gaps.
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
    await clock.sleep(pollIntervalMs, stop);
    const batch: StoredMessage[] = [];
    let bytes = 0;
    while (!stop.aborted && batch.length < messagesPerBatchMax && bytes < bytesPerBatchMax) {
      const request = subject === undefined ? api.messageAnywhere(stream, next) : api.nextMessageAnywhere(stream, subject, next);
      const message = await request.catch(() => undefined);
      if (message === undefined) break;
      batch.push(message);
      bytes += message.data.length;
      next = message.sequence + 1;
    }
    if (batch.length > 0) yield batch;
    if (stop.aborted) return;
  }
}
