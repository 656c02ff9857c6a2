import type { UserId } from '../../events/ids.ts';
import type { Position } from '../../events/position.ts';

export interface Session {
  readonly userId: UserId;
  /** The base64url SHA-256 hash of the token. It identifies the session but cannot be used to authenticate. */
  readonly sessionId: string;
  /** Milliseconds since the epoch. */
  readonly expiresAt: number;
  /** The log position at which the session was created, if known. */
  readonly place?: string | undefined;
  readonly app?: AppGrant | undefined;
  /** A server key granted the session, without a login. */
  readonly isDelegated?: boolean;
  /** The areas in which a delegated session can write. Undefined if it is not restricted. */
  readonly scopes?: readonly string[] | undefined;
}

/** The OAuth app that holds a session, and the scopes that the user granted. */
export interface AppGrant {
  readonly id: string;
  readonly name: string;
  readonly scopes: readonly string[];
}

export interface SessionOptions {
  /** A log position. Any revocation event after it also ends this session. */
  readonly place?: string;
  /** A short description, such as "Firefox on Windows". */
  readonly device?: string | null;
  /** Creates a delegated session with this lifetime. */
  readonly delegatedForMs?: number;
  readonly scopes?: readonly string[] | undefined;
  /** App sessions never expire, because apps do not refresh their tokens. */
  readonly app?: AppGrant | undefined;
}

/** An entry in a user's session list. Times are in epoch milliseconds. */
export interface SessionSummary {
  readonly sessionId: string;
  readonly device: string | null;
  readonly app?: AppGrant | undefined;
  readonly createdAt: number;
  readonly lastUsedAt: number;
}

/**
 * Sessions use opaque random tokens, stored hashed outside the schemas that a replay swaps. Every gateway rejects an ended session within
 * one second.
 */
export interface Sessions {
  /** Creates a session. The token is returned once and never stored. */
  open(userId: UserId, options?: SessionOptions): Promise<{ readonly token: string; readonly session: Session }>;
  /** Returns null if the token is unknown, malformed, expired or revoked. */
  find(token: string): Promise<Session | null>;
  /** Returns the session's user, unless it had ended already. */
  end(sessionId: string): Promise<UserId | undefined>;
  /** Lists a user's sessions, most recently used first. */
  list(userId: UserId): Promise<readonly SessionSummary[]>;
  /**
   * Ends the user's sessions created before the event at `before`, other than `exceptId`. The event already revokes them, but this notifies
   * all gateways immediately.
   */
  endAll(userId: UserId, before: Position, exceptId?: string): Promise<void>;
  /**
   * Evicts the cached sessions of these users, or of everyone. Call it once the read model contains an event that may have revoked them.
   */
  revalidate(users?: ReadonlySet<UserId>): void;
  /** Runs the callback within one second of the session's expiry or a logout on any gateway. Used to close subscriptions. */
  onEnd(session: Session, callback: () => void): () => void;
}
