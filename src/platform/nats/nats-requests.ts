import { createInbox } from 'nats';
import type { Msg, MsgHdrs, NatsConnection } from 'nats';
import type { Clock } from '../clock.ts';
import { followConnection } from './connection-state.ts';
import type { ConnectionState } from './connection-state.ts';
import { NatsRequestFailed, createPendingRequests } from './pending-requests.ts';
import { watchConnection } from './watch-connection.ts';

/** How long a request may take, and the pause after which one that may be asked twice is repeated. */
const requestTimeoutMs = 3_000;
const requestRepeatMs = 600;

export interface NatsRequests extends ConnectionState {
  /** The first answer, also one that refuses. @throws {NatsRequestFailed} */
  request(subject: string, payload: Uint8Array, headers?: MsgHdrs, timeoutMs?: number): Promise<Msg>;
  /** For what may be asked twice: repeats it until there is an answer. A server that has just been replaced loses requests silently. */
  ask(subject: string, payload: Uint8Array, headers?: MsgHdrs): Promise<Msg>;
  /** Fails, after this time, what was sent before it and has no answer yet: the server that could have answered is gone. */
  giveUp(afterMs: number, reason: string): Promise<void>;
  /** Fails all that wait. */
  close(): void;
}

/**
 * Many requests on one connection, each with a time-out. Unlike those of the client they fail at once when the connection is lost:
 * an answer that was on its way then does not come.
 */
export function createNatsRequests(
  connection: NatsConnection,
  options: { readonly clock: Clock; readonly timeoutMs?: number; readonly askAgainMs?: number },
): NatsRequests {
  const { clock, timeoutMs: timeoutDefaultMs = requestTimeoutMs, askAgainMs = requestRepeatMs } = options;
  const state = followConnection(connection, clock);
  const pending = createPendingRequests(clock);
  const inbox = createInbox();
  const closing = new AbortController();
  let sent = 0;

  watchConnection(connection, {
    lost: () => pending.failAll('no-answer', 'the connection to NATS was lost'),
    closed: () => pending.failAll('no-answer', 'the connection to NATS was closed'),
    refused(_, permission) {
      if (permission?.operation === 'publish') pending.failAll('not-allowed', 'NATS does not allow to publish to it', permission.subject);
    },
  });

  const subscription = connection.subscribe(`${inbox}.*`, {
    callback(error, answer) {
      if (error) return pending.failAll('not-allowed', `NATS does not allow to subscribe to ${inbox}.*: ${error.message}`);
      const token = answer.subject.slice(inbox.length + 1);
      if (answer.data.length === 0 && answer.headers?.code === 503) pending.fail(token, 'no-responders', 'nobody serves it');
      else pending.answer(token, answer);
    },
  });

  async function request(subject: string, payload: Uint8Array, headers?: MsgHdrs, timeoutMs = timeoutDefaultMs): Promise<Msg> {
    // The client would keep it until it is connected again: by then nobody waits for the answer.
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
    ask: (subject: string, payload: Uint8Array, headers?: MsgHdrs) =>
      repeatUntilAnswered(() => request(subject, payload, headers), askAgainMs, clock),
    async giveUp(afterMs: number, reason: string) {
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

/** The first answer to any of the requests, or the first failure. */
async function repeatUntilAnswered(request: () => Promise<Msg>, everyMs: number, clock: Clock): Promise<Msg> {
  const done = new AbortController();
  const asked: Promise<Msg>[] = [];
  for (;;) {
    const answer = request().finally(() => done.abort());
    answer.catch(() => {});
    asked.push(answer);
    await clock.sleep(everyMs, done.signal);
    if (done.signal.aborted) return Promise.race(asked);
  }
}
