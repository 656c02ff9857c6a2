import type { RecordedCommit } from '../../events/event-log.ts';
import type { UserId } from '../../events/ids.ts';
import type { Hold } from '../../network/moderation/evidence/holds/hold.ts';

/** Selects the deletions whose content is erased. */
export interface ErasureScope {
  /** The last commit to consider. Later commits are never redacted. */
  readonly cutoff: number;
  /** Content that was deleted after this time, in milliseconds since the epoch, is still in its grace period. */
  readonly deletedBy: number;
  /** The time at which appeal deadlines are evaluated. */
  readonly now: number;
}

export type { Hold };

/** What to erase from a log. */
export interface ErasurePlan {
  /** Returns the same object if the commit has nothing to erase, or has been redacted already. It accepts commits in any order. */
  redact(commit: RecordedCommit): RecordedCommit;
  /** Returns the holds that kept something from being erased. Valid once every commit has been passed to `redact`. */
  holds(): readonly Hold[];
  /** True if the account was deleted within the scope. */
  hasAccount(userId: UserId): boolean;
  /**
   * True if only redacted events refer to the image, or if a deleted account never posted it. Valid once every commit has been passed to
   * `redact`.
   */
  hasImage(id: string, owner: UserId | undefined): boolean;
  /** Returns a hold that a commit after the cutoff places on content that this plan erases. */
  lateHold(commit: RecordedCommit): Hold | undefined;
}
