import type { UserId } from '../../events/ids.ts';
import type { Position } from '../../events/position.ts';

export interface SignedIn {
  readonly userId: UserId;
  /** SHA-256 of the token, base64url: names the session without being able to open it. */
  readonly sessionId: string;
  /** Milliseconds since the epoch. */
  readonly expiresAt: number;
  /** The place of the log where it was opened, as far as that is known. */
  readonly place?: string | undefined;
  readonly app?: AppGrant | undefined;
}

/** The app that holds a session, and what its user has allowed it. */
export interface AppGrant {
  readonly id: string;
  readonly name: string;
  readonly scopes: readonly string[];
}

/** Where and how a session is opened. */
export interface Opening {
  /** A place of the log. What ended sessions after it ends this one too. */
  readonly place?: string;
  /** In few words. */
  readonly device?: string | null;
  /** Such a session lasts until it is ended: apps renew none. */
  readonly app?: AppGrant | undefined;
}

/** A session as its user sees it. Times are milliseconds since the epoch. */
export interface OwnSession {
  readonly sessionId: string;
  readonly device: string | null;
  readonly app?: AppGrant | undefined;
  readonly createdAt: number;
  readonly lastUsedAt: number;
}

/** Opaque random tokens, stored hashed in a table outside of the swapped schemas; refused everywhere within a second after their end. */
export interface Sessions {
  /** Opens a session; the token is returned once and stored nowhere. */
  open(userId: UserId, opening?: Opening): Promise<{ readonly token: string; readonly session: SignedIn }>;
  /** The session of a token, or null when it is unknown, altered, expired or ended. */
  find(token: string): Promise<SignedIn | null>;
  end(sessionId: string): Promise<void>;
  /** All of a user, the last used one first. */
  list(userId: UserId): Promise<readonly OwnSession[]>;
  /** Ends the sessions of a user that were opened before an event, but the one to keep. The log has ended them too: this tells all gateways at once. */
  endAll(userId: UserId, before: Position, keptId?: string): Promise<void>;
  /** The log may have ended sessions of these users, or of all, and the read model knows it: nothing that was remembered of them counts any more. */
  checkAgain(users?: ReadonlySet<UserId>): void;
  /** Calls back when the session ends, by log-out on any gateway or by expiry, within a second; for open subscriptions. */
  onEnd(session: SignedIn, callback: () => void): () => void;
}
