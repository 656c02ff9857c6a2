import { createInbox, type Msg, type MsgHdrs, type NatsConnection } from 'nats';
import type { Clock } from '../clock.ts';
import { trackConnection, type ConnectionState } from './connection-state.ts';
import { NatsRequestFailed, createPendingRequests } from './pending-requests.ts';
import { watchConnection } from './watch-connection.ts';

/** The default request timeout, and the interval at which idempotent requests are resent. */
const requestTimeoutMs = 3_000;
const requestRepeatMs = 600;

export interface NatsRequests extends ConnectionState {
  /**
   * Resolves with the first reply, even if it reports an error.
   * @throws {NatsRequestFailed}
   */
  request(subject: string, payload: Uint8Array, headers?: MsgHdrs, timeoutMs?: number): Promise<Msg>;
  /** Resends an idempotent request until a reply arrives, because requests can be lost silently during a failover. */
  requestIdempotent(subject: string, payload: Uint8Array, headers?: MsgHdrs): Promise<Msg>;
  /** After the delay, fails the requests that were pending at the time of this call and still are. Use it when their server is gone. */
  failPendingAfter(afterMs: number, reason: string): Promise<void>;
  /** Fails all pending requests. */
  close(): void;
}

/**
 * Multiplexes requests with timeouts over one connection. Unlike the NATS client's own requests, they fail as soon as the connection is
 * lost, because in-flight replies will never arrive.
 */
export function createNatsRequests(
  connection: NatsConnection,
  options: { readonly clock: Clock; readonly timeoutMs?: number; readonly resendMs?: number },
): NatsRequests {
  const { clock, timeoutMs: timeoutDefaultMs = requestTimeoutMs, resendMs = requestRepeatMs } = options;
  const state = trackConnection(connection, clock);
  const pending = createPendingRequests(clock);
  const inbox = createInbox();
  const closing = new AbortController();
  let sent = 0;

  watchConnection(connection, {
    lost: () => pending.failAll('no-answer', 'the connection to NATS was lost'),
    closed: () => pending.failAll('no-answer', 'the connection to NATS was closed'),
    serverError(_, permission) {
      if (permission?.operation === 'publish')
        pending.failAll('not-allowed', 'NATS denied permission to publish to this subject', permission.subject);
    },
  });

  const subscription = connection.subscribe(`${inbox}.*`, {
    callback(error, reply) {
      if (error) return pending.failAll('not-allowed', `NATS denied permission to subscribe to ${inbox}.*: ${error.message}`);
      const token = reply.subject.slice(inbox.length + 1);
      if (reply.data.length === 0 && reply.headers?.code === 503) pending.fail(token, 'no-responders', 'no responders');
      else pending.resolve(token, reply);
    },
  });

  async function request(subject: string, payload: Uint8Array, headers?: MsgHdrs, timeoutMs = timeoutDefaultMs): Promise<Msg> {
    // The client would buffer the request until it reconnects, by which time the caller has stopped waiting.
    if (!state.connected) throw new NatsRequestFailed('not-connected', 'there is no connection to NATS');
    sent += 1;
    const token = sent.toString(36);
    try {
      connection.publish(subject, payload, { reply: `${inbox}.${token}`, ...(headers && { headers }) });
    } catch (cause) {
      throw new NatsRequestFailed('refused-here', `nothing was sent on ${subject}: ${(cause as Error).message}`, { cause });
    }
    return pending.add(token, subject, timeoutMs);
  }

  return Object.assign(state, {
    request,
    requestIdempotent: (subject: string, payload: Uint8Array, headers?: MsgHdrs) =>
      resendUntilReply(() => request(subject, payload, headers), resendMs, clock),
    async failPendingAfter(afterMs: number, reason: string) {
      const before = pending.tokens();
      await clock.sleep(afterMs, closing.signal);
      for (const token of before) pending.fail(token, 'no-answer', reason);
    },
    close() {
      closing.abort();
      pending.failAll('no-answer', 'the connection to NATS was closed');
      if (!subscription.isClosed() && !connection.isClosed()) subscription.unsubscribe();
    },
  });
}

/** Settles with the first reply or the first failure of any attempt. */
async function resendUntilReply(request: () => Promise<Msg>, intervalMs: number, clock: Clock): Promise<Msg> {
  const done = new AbortController();
  const attempts: Promise<Msg>[] = [];
  for (;;) {
    const reply = request().finally(() => done.abort());
    reply.catch(() => {});
    attempts.push(reply);
    await clock.sleep(intervalMs, done.signal);
    if (done.signal.aborted) return Promise.race(attempts);
  }
}
