import type { UserId } from '../../../../events/ids.ts';
import type { AccountKey } from '../../../../platform/handle.ts';
import type { PublicKey } from '../../protocol/keys.ts';
import type { Cutoffs } from '../../protocol/vocabulary/cutoffs.ts';

/** What the protocol needs to know about a remote user. */
export interface RemoteActor {
  readonly userId: UserId;
  /** `name@host`. */
  readonly handle: AccountKey;
  readonly uri: string;
  readonly inbox: string;
  readonly sharedInbox: string | null;
  readonly followersUri: string | null;
  readonly featuredUri: string | null;
  readonly keys: readonly PublicKey[];
  /** For any reason: by a moderator, by a domain rule or by the account's own server. */
  readonly isSuspended: boolean;
  readonly isSuspendedAtHome: boolean;
  /** As in `RemoteProfile`. */
  readonly address: string | null;
  readonly lastUpdate: ActorUpdate | null;
  readonly cutoffs: Cutoffs | null;
}

/** A signed Update that has changed an account. Both times are in milliseconds since the epoch. */
export interface ActorUpdate {
  readonly receivedAt: number;
  /** By the sender's clock, if it states one. */
  readonly sentAt?: number;
}
