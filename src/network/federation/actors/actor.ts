import type { UserId } from '../../../events/ids.ts';
import type { Handle } from '../../../platform/handle.ts';
import type { PublicKey } from '../protocol/keys.ts';

/** What the protocol needs to know about a remote user. */
export interface RemoteActor {
  readonly userId: UserId;
  /** `name@host`. */
  readonly handle: Handle;
  readonly uri: string;
  readonly inbox: string;
  readonly sharedInbox: string | null;
  readonly followersUri: string | null;
  readonly featuredUri: string | null;
  readonly keys: readonly PublicKey[];
  readonly isSuspended: boolean;
}
