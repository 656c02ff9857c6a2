import { setImmediate as nextTurn } from 'node:timers/promises';
import { commitsPerReadMax } from '../../batches.ts';
import { LogCorrupt, LogUnavailable } from '../../event-log.ts';
import type { StoredMessage } from '../api.ts';
import { commitOf } from '../message.ts';
import { openConsumer, type Consumer } from './consumer.ts';
import { readOneByOne } from './one-by-one.ts';
import type { DeliveryOptions, DeliveryPorts } from './options.ts';

/** The mean delay before a lost consumer is recreated. */
const retryMs = 250;

/**
 * Yields existing and new messages in order and in batches, without gaps or duplicates, until the signal aborts.
 * If the consumer is lost, stalls or skips a message, a new one resumes at the next message. While a consumer is being created, messages
 * are read individually.
 * @throws {LogUnavailable} if nothing arrives for `timeoutMs`.
 * @throws {LogCorrupt} if a message is missing.
 */
export async function* deliver(ports: DeliveryPorts, options: DeliveryOptions): AsyncGenerator<readonly StoredMessage[]> {
  const { clock, random, report } = ports;
  const { signal, timeoutMs, assertSame } = options;
  let next = options.from;
  let last: StoredMessage | undefined;
  let lastDeliveryAt = clock.monotonicMs();
  for (let losses = 0; !signal.aborted; losses++) {
    try {
      if (losses > 0) await assertSame?.(next - 1, last?.data);
      for await (const batch of deliverOnce(ports, { ...options, from: next })) {
        last = batch.at(-1)!;
        next = last.sequence + 1;
        lastDeliveryAt = clock.monotonicMs();
        yield batch;
      }
    } catch (error) {
      if (error instanceof LogCorrupt) throw error;
      report.failed(error);
    }
    if (signal.aborted) return;
    if (clock.monotonicMs() - lastDeliveryAt > timeoutMs)
      throw new LogUnavailable('JetStream is not delivering commits: check that a majority of its servers is running');
    await clock.sleep(retryMs * (0.5 + random.float()), signal);
  }
}

/** Delivers messages for the lifetime of one consumer. */
async function* deliverOnce(ports: DeliveryPorts, options: DeliveryOptions): AsyncGenerator<readonly StoredMessage[]> {
  const { signal } = options;
  const opening = openConsumer(ports, options);
  try {
    let next = options.from;
    for await (const batch of readOneByOne(ports, options, opening)) {
      next = batch.at(-1)!.sequence + 1;
      yield batch;
    }
    if (signal.aborted) return;
    const consumer = await opening;
    ports.report.created();
    yield* takeFrom(consumer, next, ports, options);
  } finally {
    opening.then(({ close }) => close()).catch(() => {});
  }
}

async function* takeFrom(
  consumer: Consumer,
  from: number,
  { api, stream, logger }: DeliveryPorts,
  { subject }: DeliveryOptions,
): AsyncGenerator<readonly StoredMessage[]> {
  let next = from;
  for (;;) {
    const taken = await consumer.take();
    if (taken === undefined) return;
    // Skip messages that were already read individually. A stale server may also start with older messages.
    const batch = taken.filter(({ sequence }) => sequence >= next);
    const first = batch[0]?.sequence;
    if (first === undefined) continue;
    if (subject === undefined && first !== next) {
      // The message is really missing only if the leader lacks it but has later ones.
      const stored = await api.nextMessage(stream, '>', next);
      if (stored !== undefined && stored.sequence > next) throw new LogCorrupt(`commit ${commitOf(next)} is missing from the log`);
      return logger.warn({ expected: next, found: first }, 'consumer skipped a commit; recreating it');
    }
    next = batch.at(-1)!.sequence + 1;
    yield batch;
    // Yield, so that a subscriber that is catching up does not block the event loop.
    if (batch.length === commitsPerReadMax) await nextTurn();
  }
}
