import type { Msg } from 'nats';
import type { Clock } from '../clock.ts';

/**
 * A request got no reply. If `isUndelivered` is true, it was definitely not delivered. Otherwise it may have been, even after a permission error,
 * because the permission may have been revoked after the request was sent.
 */
export class NatsRequestFailed extends Error {
  override readonly name = 'NatsRequestFailed';
  readonly why: 'not-connected' | 'no-responders' | 'not-allowed' | 'refused-here' | 'no-answer';
  constructor(why: NatsRequestFailed['why'], message: string, options?: ErrorOptions) {
    super(message, options);
    this.why = why;
  }
  get isUndelivered(): boolean {
    return this.why !== 'no-answer' && this.why !== 'not-allowed';
  }
}

/** Requests that are waiting for a reply, keyed by token. Each has a timeout. */
export interface PendingRequests {
  add(token: string, subject: string, timeoutMs: number): Promise<Msg>;
  resolve(token: string, message: Msg): void;
  /** `reason` completes the message "no reply on SUBJECT: …". Does nothing if the reply has already arrived. */
  fail(token: string, why: NatsRequestFailed['why'], reason: string): void;
  /** Fails all pending requests, or only those on `onSubject`. */
  failAll(why: NatsRequestFailed['why'], reason: string, onSubject?: string): void;
  tokens(): string[];
}

interface Pending {
  readonly subject: string;
  readonly resolve: (reply: Msg) => void;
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
    found?.reject(new NatsRequestFailed(why, `no reply on ${found.subject}: ${reason}`));
  }

  return {
    add(token, subject, timeoutMs) {
      const cancelTimeout = clock.after(timeoutMs, () => fail(token, 'no-answer', `timed out after ${timeoutMs} ms`));
      return new Promise((resolve, reject) => pending.set(token, { subject, resolve, reject, cancelTimeout }));
    },
    resolve: (token, message) => take(token)?.resolve(message),
    fail,
    failAll(why, reason, onSubject) {
      for (const [token, { subject }] of pending) if (onSubject === undefined || subject === onSubject) fail(token, why, reason);
    },
    tokens: () => [...pending.keys()],
  };
}
