import type { RecordedCommit } from '../../../../events/event-log.ts';
import { streamOwner, type LogId, type UserId } from '../../../../events/ids.ts';
import type { Position } from '../../../../events/position.ts';
import type { DomainEvent, EventType } from '../../../../events/event-types.ts';
import type { Entry, EntryRef, Repost } from '../entry.ts';
import type { FeedEvent } from '../../../model/live/watchers.ts';
import { ownerOf } from '../../../content/posts/details.ts';
import { createsRemovedPost } from '../../../content/posts/created-removed.ts';

/** An event that affects timelines, subscriptions or sessions, with the data that has been looked up for it. */
export interface EnrichedEvent extends FeedEvent {
  readonly time: number;
  /** Set for a new post or repost. */
  readonly posted: EntryRef | undefined;
  /** The entry that the index built for it, if the author is neither inactive nor limited. */
  entry: Entry | undefined;
  /** False if the index knows that no follower has asked to be notified about this post. */
  hasFollowersToNotify?: boolean;
  /** The deleted post, if the index had it. This is the only remaining source of its hashtags. */
  deleted?: Entry | undefined;
  /** A follow request or its acceptance, which `toEffectiveFollows` has replaced. It can cause a notification. */
  readonly logged?: { readonly event: DomainEvent; readonly user: UserId };
}

export interface Batch {
  readonly commits: readonly RecordedCommit[];
  readonly events: readonly EnrichedEvent[];
  readonly end: Position;
  /** When the batch arrived from the log, and when the read model had applied it. */
  readonly receivedAt: number;
  readonly projectedAt: number;
}

/** Such an event makes a post appear in the middle of timelines, or leave only some of them. */
export const changesOldEntries = (event: DomainEvent) => event.type === 'PostRestored' || event.type === 'PostNarrowed';

export function extractEvents(logId: LogId, commits: readonly RecordedCommit[], relevant: ReadonlySet<EventType>): EnrichedEvent[] {
  const found: EnrichedEvent[] = [];
  for (const { commit, stream, time, events } of commits) {
    if (createsRemovedPost(events)) continue;
    const owner = streamOwner(stream);
    for (const [index, event] of events.entries()) {
      const user = event.type === 'AnnouncementSaved' || event.type === 'AnnouncementRemoved' ? event.by : owner;
      if (user === undefined || !relevant.has(event.type)) continue;
      const position = { logId, commit, index };
      const repost = event.type === 'PostReposted' ? toRepost(user, time, event.originalTime) : null;
      const isEntry = (event.type === 'PostCreated' || event.type === 'PostReposted') && !event.history;
      const ownerId = event.type === 'PostCreated' ? ownerOf(event.details, user) : user;
      const posted = isEntry ? { postId: event.postId, ownerId, position, repost } : undefined;
      found.push({ event, user, position, time, posted, entry: undefined });
    }
  }
  return found;
}

function toRepost(by: UserId, committedAt: number, originalTime: number | undefined): Repost {
  return originalTime === undefined ? { by, at: committedAt } : { by, at: originalTime, migratedAt: committedAt };
}
