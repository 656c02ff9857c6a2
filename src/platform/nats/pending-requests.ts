import type { Msg } from 'nats';
import type { Clock } from '../clock.ts';

/** No answer. `certain`: nobody received the request. Otherwise somebody may have, also where the server stopped to allow it since. */
export class NatsRequestFailed extends Error {
  override readonly name = 'NatsRequestFailed';
  readonly why: 'not-connected' | 'no-responders' | 'not-allowed' | 'refused-here' | 'no-answer';
  constructor(why: NatsRequestFailed['why'], message: string, options?: ErrorOptions) {
    super(message, options);
    this.why = why;
  }
  get certain(): boolean {
    return this.why !== 'no-answer' && this.why !== 'not-allowed';
  }
}

/** Requests that wait for an answer, each by its token and with a time-out. */
export interface PendingRequests {
  add(token: string, subject: string, timeoutMs: number): Promise<Msg>;
  answer(token: string, message: Msg): void;
  /** `reason` ends the sentence "no answer on SUBJECT: …". Does nothing where the answer has come. */
  fail(token: string, why: NatsRequestFailed['why'], reason: string): void;
  /** All of them, or those on one subject. */
  failAll(why: NatsRequestFailed['why'], reason: string, onSubject?: string): void;
  tokens(): string[];
}

interface Pending {
  readonly subject: string;
  readonly resolve: (answer: Msg) => void;
  readonly reject: (error: NatsRequestFailed) => void;
  readonly cancelTimeout: () => void;
}

export function createPendingRequests(clock: Clock): PendingRequests {
  const pending = new Map<string, Pending>();

  function take(token: string): Pending | undefined {
    const found = pending.get(token);
    pending.delete(token);
    found?.cancelTimeout();
    return found;
  }

  function fail(token: string, why: NatsRequestFailed['why'], reason: string): void {
    const found = take(token);
    found?.reject(new NatsRequestFailed(why, `no answer on ${found.subject}: ${reason}`));
  }

  return {
    add(token, subject, timeoutMs) {
      const cancelTimeout = clock.after(timeoutMs, () => fail(token, 'no-answer', `none came within ${timeoutMs} ms`));
      return new Promise((resolve, reject) => pending.set(token, { subject, resolve, reject, cancelTimeout }));
    },
    answer: (token, message) => take(token)?.resolve(message),
    fail,
    failAll(why, reason, onSubject) {
      for (const [token, { subject }] of pending) if (onSubject === undefined || subject === onSubject) fail(token, why, reason);
    },
    tokens: () => [...pending.keys()],
  };
}
