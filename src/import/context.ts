import type { EventLog } from '../events/event-log.ts';
import type { UserId } from '../events/ids.ts';
import type { PostId } from '../network/model/values/post-id.ts';
import type { Throttle } from '../platform/throttle.ts';
import type { Queryable } from '../projections/postgres/database.ts';
import type { Progress } from './progress.ts';
import type { Skipped } from './skipped.ts';
import type { ImageUploader } from './images/intake.ts';
import type { Sender } from './sending/send-commands.ts';
import type { Claimer } from '../network/identity/handles/claims.ts';
import type { AccountKey, Handle } from '../platform/handle.ts';

export interface ImportContext extends Sender {
  readonly namespace: string;
  /** Whether only members can read this site. */
  readonly isClosedSite?: boolean;
  /** Nobody has chosen yet whether the site is members-only. */
  readonly areReadersUndecided?: boolean;
  /** The site's post length. Without it, the default applies. */
  readonly postLength?: number;
  /** The most files in a post on this site. Without it, the default applies. */
  readonly mediaPerPost?: number;
  readonly throttle?: Throttle;
  /** Waits until the read models have caught up with all sent commands. Undefined on a node without a database. */
  readonly readModels?: (() => Promise<Queryable>) | undefined;
  /** A member's import has none. It acts only as that member, and its follows of private accounts remain requests. */
  readonly log?: Pick<EventLog, 'read' | 'head' | 'namespace'>;
  /** The member who imports. Their handle leads to them even if it changes meanwhile. */
  readonly member?: { readonly id: UserId; readonly key: AccountKey; readonly handle: Handle };
  /** Claims the handles that cannot be keys. A member's import and a node without a database have none. */
  readonly claimer?: Claimer | undefined;
  /** Every post that a user has had here, with its time. */
  readonly readPostTimes?: (user: UserId) => Promise<readonly (readonly [PostId, number])[]>;
  /** Called if posts or messages have images. */
  readonly openUploader?: () => Promise<ImageUploader | undefined>;
  /** Receives every item that was left out or needs attention. The summary has only counts and examples. */
  readonly writeReport?: ((items: readonly Skipped[]) => Promise<void>) | undefined;
  report(progress: Progress): void;
}
