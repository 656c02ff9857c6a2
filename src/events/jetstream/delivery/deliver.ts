import { setImmediate as nextTurn } from 'node:timers/promises';
import { commitsPerReadMax } from '../../batches.ts';
import { LogCorrupt, LogUnavailable } from '../../event-log.ts';
import type { StoredMessage } from '../api.ts';
import { commitOf } from '../message.ts';
import { openConsumer } from './consumer.ts';
import type { Consumer } from './consumer.ts';
import { readOneByOne } from './one-by-one.ts';
import type { DeliveryOptions, DeliveryPorts } from './options.ts';

/** Mean pause before a consumer that was lost is made again. */
const retryMs = 250;

/**
 * Messages in batches, in order, then new ones as they come, until the signal aborts. Nothing is skipped and nothing comes twice.
 * They come from a consumer of the server. One that is lost, falls silent or leaves something out is replaced by another, from the next message on.
 * While the servers do not agree on one, messages are read one by one.
 * @throws {LogUnavailable} when nothing came for `patienceMs`. @throws {LogCorrupt} when a message is missing.
 */
export async function* deliver(ports: DeliveryPorts, options: DeliveryOptions): AsyncGenerator<readonly StoredMessage[]> {
  const { clock, random, report } = ports;
  const { signal, patienceMs, assertSame } = options;
  let next = options.from;
  let last: StoredMessage | undefined;
  let goodAt = clock.monotonicMs();
  for (let losses = 0; !signal.aborted; losses++) {
    try {
      if (losses > 0) await assertSame?.(next - 1, last?.data);
      for await (const batch of deliverOnce(ports, { ...options, from: next })) {
        last = batch.at(-1)!;
        next = last.sequence + 1;
        goodAt = clock.monotonicMs();
        yield batch;
      }
    } catch (error) {
      if (error instanceof LogCorrupt) throw error;
      report.failed(error);
    }
    if (signal.aborted) return;
    if (clock.monotonicMs() - goodAt > patienceMs) throw new LogUnavailable('JetStream delivers no commits: do most of its servers run?');
    await clock.sleep(retryMs * (0.5 + random.float()), signal);
  }
}

/** The same for as long as one consumer lives. */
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
    ports.report.made();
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
    // Some may have come one by one already. And a server that is behind may begin with older messages.
    const batch = taken.filter(({ sequence }) => sequence >= next);
    const first = batch[0]?.sequence;
    if (first === undefined) continue;
    if (subject === undefined && first !== next) {
      // Only a server that has later messages can tell that one is missing.
      const there = await api.nextMessage(stream, '>', next);
      if (there !== undefined && there.sequence > next) throw new LogCorrupt(`commit ${commitOf(next)} is missing from the log`);
      return logger.warn({ expected: next, found: first }, 'a consumer left out a commit; making another one');
    }
    next = batch.at(-1)!.sequence + 1;
    yield batch;
    // A subscriber that catches up would keep the event loop for itself.
    if (batch.length === commitsPerReadMax) await nextTurn();
  }
}
