import type { UserId } from '../../events/ids.ts';

export type Attempt = { readonly allowed: true } | { readonly allowed: false; readonly retryAfterMs: number };

/**
 * Rate limits on password guesses, registrations and reports, shared by all gateways.
 *
 * Logins are counted by handle and IP address. Reauthentication passes the user id and session id instead.
 */
export interface AttemptLimits {
  /**
   * Limits concurrent logins per IP address. An attempt counts as a failure until its password is verified, so many valid logins at once
   * (from a classroom, say) would otherwise hit the rate limit.
   * @throws OVERLOADED if the queue is full.
   */
  enqueue<T>(address: string, logIn: () => Promise<T>): Promise<T>;
  /** Counts an attempt before its password is verified. `handle` is the lowercased input, whether or not the account exists. */
  logIn(handle: string, address: string): Promise<Attempt>;
  /** Call after a successful login. Refunds the attempt and clears earlier failures for this handle and IP address. */
  loggedIn(handle: string, address: string): Promise<void>;
  /** Refunds an attempt whose password was never checked. */
  refund(handle: string, address: string): Promise<void>;
  /** Counts a registration attempt. */
  register(address: string): Promise<Attempt>;
  /** Counts an app registration or a request for an app token. */
  app(address: string): Promise<Attempt>;
  /** Counts a report that this user is about to send. */
  report(userId: UserId): Promise<Attempt>;
}
