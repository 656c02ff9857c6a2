import type { UserId } from '../../events/ids.ts';

/** Whether an attempt may go on, or when to try again. */
export type Attempt = { readonly allowed: true } | { readonly allowed: false; readonly retryAfterMs: number };

/**
 * Limits on guessing passwords, on opening accounts and on reports, shared by all gateways of a system.
 *
 * Who logs in counts by handle and address. Who is signed in already, and has to confirm it, counts by the ids of user and session in their place.
 */
export interface AttemptLimits {
  /**
   * Runs few log-ins of one address at the same time. They count until their password is looked at: many right ones at once, as at the start of a lesson,
   * would otherwise seem to be guesses. @throws OVERLOADED when too many wait.
   */
  inTurn<T>(address: string, logIn: () => Promise<T>): Promise<T>;
  /** Counts an attempt before its password is looked at. `handle`: as typed, in lower case, whether it exists or not. */
  logIn(handle: string, address: string): Promise<Attempt>;
  /** The password was right: takes back what `logIn` counted, and forgets earlier failures of this handle at this address. */
  loggedIn(handle: string, address: string): Promise<void>;
  /** The password was not looked at: takes back what `logIn` counted. */
  notTried(handle: string, address: string): Promise<void>;
  /** Counts an account that is about to be opened. */
  register(address: string): Promise<Attempt>;
  /** Counts an app that registers, or asks for a token of its own. */
  app(address: string): Promise<Attempt>;
  /** Counts a report that this user is about to send. */
  report(userId: UserId): Promise<Attempt>;
  /** Has the operator left registration open? */
  isRegistrationOpen(): Promise<boolean>;
}
