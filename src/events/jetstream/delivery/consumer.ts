import { createInbox, type Msg } from 'nats';
import type { StoredMessage } from '../api.ts';
import { commitOf } from '../message.ts';
import { createConsumer } from './create-consumer.ts';
import type { DeliveryOptions, DeliveryPorts } from './options.ts';
import { DeliveredMessages } from './delivered.ts';
import { pollIntervalMs } from './one-by-one.ts';

// A JetStream pull consumer delivers messages while it has open pull requests. It reports no error if its server dies, falls behind or
// drops a message, so a watchdog declares the consumer lost in these cases:
//   - A message is missing, or the connection was interrupted.
//   - Nothing arrives for `heartbeatTimeoutMs`, although the server should send a heartbeat every `heartbeatMs`.
//   - The log has a message that the consumer does not deliver. The watchdog probes a replica for the next message after `probeSilentMs`
//     without any traffic, or after `probeEmptyMs` with only heartbeats.

/** How long a pull stays open. */
const pullMs = 20_000;
export const heartbeatMs = 500;
export const probeSilentMs = 700;
export const probeEmptyMs = 3_000;
export const heartbeatTimeoutMs = 1_750;

/** The size of one pull. The next pull is sent when half of the messages have arrived, unless more than `pullBytes` are still buffered. */
const pullMessages = 1_024;
const pullBytes = 4 * 1024 * 1024;

export interface Consumer {
  /** Returns the next batch in arrival order, or undefined once the consumer is lost or the signal has aborted. */
  take(): Promise<readonly StoredMessage[] | undefined>;
  close(): void;
}

/** Creates a consumer on a server and keeps pull requests open. */
export async function openConsumer(ports: DeliveryPorts, options: DeliveryOptions): Promise<Consumer> {
  const { connection, requests, api, stream, clock, logger } = ports;
  const { from, subject, signal, timeoutMs } = options;
  const name = await createConsumer(ports, options);
  const inbox = createInbox();
  const losses = requests.losses;
  const closed = new AbortController();
  const delivered = new DeliveredMessages();
  /** The number of messages that the open pulls can still deliver. */
  let outstanding = 0;
  /** The number of messages received, which must match the server's consumer sequence. */
  let count = 0;
  /** The stream sequence of the next message, for an unfiltered consumer. */
  let expected = from;
  let lastTrafficAt = clock.monotonicMs();
  /** When the last message arrived, or a probe last found no new message. */
  let lastProgressAt = lastTrafficAt;
  let lost = false;
  let wake = () => {};

  function markLost(why: string): void {
    if (!lost && !signal.aborted) logger.debug({ consumer: name, why }, 'lost an event log consumer');
    lost = true;
    wake();
  }

  const subscription = connection.subscribe(inbox, {
    callback(error, message) {
      lastTrafficAt = clock.monotonicMs();
      if (error) return markLost(error.message);
      if (lost) return;
      if (message.reply === '' || message.reply === undefined) onStatus(message);
      else onMessage(message, message.reply);
    },
  });

  function onMessage({ subject: messageSubject, data }: Msg, reply: string): void {
    const [sequence, number] = parseSequences(reply, name);
    // A message was lost in transit, and later messages must not overtake it.
    if (number !== count + 1) return markLost(`message ${count + 1} did not arrive`);
    count = number;
    lastProgressAt = lastTrafficAt;
    outstanding -= 1;
    // A gap must start a new batch, because the reader checks only the first message of each batch for gaps.
    delivered.add({ sequence, subject: messageSubject, data }, subject === undefined && sequence !== expected);
    expected = sequence + 1;
    pull();
    wake();
  }

  function onStatus(message: Msg): void {
    const { code, description } = message.headers ?? { code: 0, description: '' };
    if (code === 100) return;
    if (code === 404 || code === 408 || (code === 409 && /MaxBytes|Batch Completed/i.test(description))) {
      const left = Number(message.headers?.get('Nats-Pending-Messages') || outstanding);
      outstanding = Math.max(0, outstanding - left);
      pull();
    } else markLost(`${code} ${description}`);
  }

  function pull(): void {
    if (lost || outstanding > pullMessages / 2 || delivered.bytes > pullBytes) return;
    const request = { batch: pullMessages, max_bytes: pullBytes, expires: pullMs * 1e6, idle_heartbeat: heartbeatMs * 1e6 };
    if (outstanding === 0) lastTrafficAt = clock.monotonicMs();
    outstanding += request.batch;
    connection.publish(`$JS.API.CONSUMER.MSG.NEXT.${stream}.${name}`, JSON.stringify(request), { reply: inbox });
  }

  async function watch(): Promise<void> {
    let isProbing = false;
    while (!lost && !closed.signal.aborted) {
      await clock.sleep(heartbeatMs / 2, closed.signal);
      const now = clock.monotonicMs();
      const [silentMs, emptyMs] = [now - lastTrafficAt, now - lastProgressAt];
      if (requests.losses !== losses) markLost('the connection was lost');
      else if (outstanding > 0 && silentMs > heartbeatTimeoutMs) markLost(`silent for ${Math.round(silentMs)} ms`);
      // A filtered consumer is used only when more messages are known to exist. Its replacement may be placed on a server that is up to
      // date.
      else if (subject !== undefined && delivered.isEmpty && emptyMs > timeoutMs / 2) markLost(`no messages for ${Math.round(emptyMs)} ms`);
      else if (outstanding > 0 && (silentMs > probeSilentMs || emptyMs > probeEmptyMs) && subject === undefined && !isProbing) {
        isProbing = true;
        // Not awaited, because the probed replica may be unresponsive too.
        void probeNextMessage().then(() => (isProbing = false));
      }
    }
  }

  /** Marks an unfiltered consumer as lost if the log has the next message and it does not arrive shortly afterwards. */
  async function probeNextMessage(): Promise<void> {
    const missing = expected;
    const found = await api.messageAnywhere(stream, missing).catch(() => undefined);
    if (found === undefined) {
      lastProgressAt = clock.monotonicMs();
      return;
    }
    await clock.sleep(pollIntervalMs, closed.signal);
    if (expected === missing) markLost(`commit ${commitOf(missing)} exists but was not delivered`);
  }

  void watch();
  const onAbort = () => wake();
  signal.addEventListener('abort', onAbort);
  pull();

  return {
    async take() {
      while (delivered.isEmpty && !lost && !signal.aborted) await new Promise<void>((resolve) => (wake = resolve));
      if (signal.aborted) return undefined;
      const messages = delivered.take();
      if (messages !== undefined) pull();
      return messages;
    },
    close() {
      closed.abort();
      signal.removeEventListener('abort', onAbort);
      if (connection.isClosed()) return;
      subscription.unsubscribe();
      // If this fails, the server deletes it after a while.
      api.deleteConsumer(stream, name).catch(() => {});
    },
  };
}

/**
 * Parses the stream and consumer sequences from `$JS.ACK[.domain.account].stream.consumer.deliveries.sequence.number.time.pending[.token]`.
 */
function parseSequences(reply: string, consumer: string): [sequence: number, number: number] {
  const deliveries = reply.indexOf(consumer) + consumer.length + 1;
  const sequence = reply.indexOf('.', deliveries) + 1;
  const number = reply.indexOf('.', sequence) + 1;
  return [Number(reply.slice(sequence, number - 1)), Number(reply.slice(number, reply.indexOf('.', number)))];
}
