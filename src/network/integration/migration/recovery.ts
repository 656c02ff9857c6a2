import type { RecordedCommit } from '../../../events/event-log.ts';
import { streamOwner, type UserId } from '../../../events/ids.ts';
import { followsEndedBy, isShutOut, toFollow } from '../../graph/follows/ended.ts';
import type { EndedBy } from '../../model/declarations/recovery.ts';
import { isChannelId } from '../../model/values/channel.ts';
import { isWrittenByRow } from './command-ids.ts';
import type { KeySecrets } from './ledger/keys.ts';
import { rowKeyOf } from './ledger/rows.ts';

/**
 * Finds the follows and memberships that were taken away after a recovery's point. The recovered log cannot record that for a user or a channel
 * that it lacks, so the ledger must keep the next migration from granting them again.
 */
export class EndedAccess {
  readonly #externalIds = new Map<UserId, string>();
  /** By the followed user or channel, and then by the follower. */
  readonly #ended = new Map<UserId, Map<UserId, EndedBy>>();

  /** Takes each commit of the log. `isCarriedOver` is true after the point, unless the operator wants the stream's restrictions undone. */
  add({ stream, events }: RecordedCommit, isCarriedOver: boolean): void {
    const owner = streamOwner(stream);
    if (owner === undefined) return;
    for (const event of events) if (event.type === 'ExternalIdLinked') this.#externalIds.set(owner, event.externalId);
    if (!isCarriedOver) return;
    const by = isWrittenByRow({ events }) ? 'migration' : 'user';
    for (const event of events) {
      for (const ended of followsEndedBy(event)) {
        // Users who left lost nothing against their will, but a row's unfollow may stand for a removal.
        if (!isShutOut(ended) && !(ended.cause === 'unfollow' && by === 'migration')) continue;
        const { follower, followee } = toFollow(owner, ended);
        this.#ended.set(followee, (this.#ended.get(followee) ?? new Map()).set(follower, by));
      }
      if (event.type === 'FollowerAccepted' && isChannelId(owner)) this.#ended.get(owner)?.delete(event.followerId);
    }
  }

  /** By their keys in the ledger. */
  findRows(secrets: KeySecrets): Map<string, EndedBy> {
    const rows = new Map<string, EndedBy>();
    for (const [followeeId, followers] of this.#ended) {
      for (const [followerId, by] of followers) {
        const [follower, followee] = [this.#externalIds.get(followerId), this.#externalIds.get(followeeId)];
        if (!follower || !followee) continue;
        const row = isChannelId(followeeId)
          ? ({ type: 'membership', user: follower, channel: followee } as const)
          : ({ type: 'follow', follower, followee } as const);
        rows.set(rowKeyOf(secrets, row), by);
      }
    }
    return rows;
  }
}
