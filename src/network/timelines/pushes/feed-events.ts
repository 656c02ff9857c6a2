import type { RecordedCommit } from '../../../events/event-log.ts';
import type { DomainEvent } from '../../../events/event-types.ts';
import { userIdOf, userOfStream } from '../../../events/ids.ts';
import type { Handle, LogId, UserId } from '../../../events/ids.ts';
import type { PostId } from '../../posts/ids.ts';
import type { Position } from '../../../events/position.ts';
import type { PostCreated } from '../../posts/events.ts';
import { entitiesOf } from '../../../words/entities.ts';
import { Reset } from './entries/home-changes.ts';
import type { Removal } from './entries/home-changes.ts';
import { NotificationEntry } from './entries/notification-entry.ts';
import { PostEntry } from './entries/post-entry.ts';

/** What the log says about pushes: what is pushed, and to whom. */
export type FeedEvent =
  | { readonly kind: 'posted'; readonly position: Position; readonly entry: PostEntry }
  | { readonly kind: 'notified'; readonly position: Position; readonly entry: NotificationEntry }
  | Deleted
  | { readonly kind: 'unliked'; readonly position: Position; readonly postId: PostId; readonly by: UserId }
  /** An account was suspended, deleted or restored. */
  | { readonly kind: 'account'; readonly position: Position; readonly userId: UserId; readonly reset: Reset }
  | ({ readonly kind: 'related'; readonly position: Position; readonly reset: Reset } & Relating);

/** A post and its reposts are gone; with `repostedBy` only that user's repost. */
export interface Deleted {
  readonly kind: 'deleted';
  readonly position: Position;
  readonly postId: PostId;
  readonly repostedBy?: UserId;
  /** The entries that went, once they have been read. */
  removals?: readonly Removal[];
}

/** One user follows, blocks or mutes another, or does so no more. */
export interface Relating {
  readonly change: 'follow' | 'unfollow' | 'block' | 'unblock' | 'mute' | 'unmute';
  readonly from: UserId;
  readonly to: UserId;
}

/** What the feed knows of its log. */
interface Log {
  readonly id: LogId;
  readonly namespace: string;
}

/** The events of a batch that matter for pushes, in log order. */
export function feedEventsOf(log: Log, commits: readonly RecordedCommit[]): FeedEvent[] {
  const found: FeedEvent[] = [];
  for (const { commit, stream, time, events } of commits) {
    const userId = userOfStream(stream);
    if (userId === undefined) continue;
    for (const [index, event] of events.entries()) {
      const position = { logId: log.id, commit, index };
      const feedEvent = feedEventOf(event, userId, position, time);
      if (feedEvent !== undefined) found.push(feedEvent);
      for (const entry of notificationsOf(event, userId, position, log.namespace)) found.push({ kind: 'notified', position, entry });
    }
  }
  return found;
}

function feedEventOf(event: DomainEvent, userId: UserId, position: Position, time: number): FeedEvent | undefined {
  const related = (change: Relating['change'], to: UserId): FeedEvent => ({
    kind: 'related',
    position,
    change,
    from: userId,
    to,
    reset: new Reset(position),
  });
  switch (event.type) {
    case 'PostCreated':
      return { kind: 'posted', position, entry: new PostEntry(event.postId, userId, position) };
    case 'PostReposted':
      return { kind: 'posted', position, entry: new PostEntry(event.postId, userId, position, { repost: { by: userId, at: time } }) };
    case 'PostDeleted':
      return { kind: 'deleted', position, postId: event.postId };
    case 'RepostUndone':
      return { kind: 'deleted', position, postId: event.postId, repostedBy: userId };
    case 'PostUnliked':
      return { kind: 'unliked', position, postId: event.postId, by: userId };
    case 'UserFollowed':
      return related('follow', event.followeeId);
    case 'UserUnfollowed':
      return related('unfollow', event.followeeId);
    case 'UserBlocked':
      return related('block', event.blockedId);
    case 'UserUnblocked':
      return related('unblock', event.blockedId);
    case 'UserMuted':
      return related('mute', event.mutedId);
    case 'UserUnmuted':
      return related('unmute', event.mutedId);
    case 'AccountSuspended':
    case 'AccountDeleted':
    case 'AccountRestored':
      return { kind: 'account', position, userId, reset: new Reset(position) };
    default:
      return undefined;
  }
}

/** Whom the event may tell something. The read model knows whether it does. */
function notificationsOf(event: DomainEvent, userId: UserId, position: Position, namespace: string): NotificationEntry[] {
  const tell = (recipients: readonly UserId[], postId: PostId | null) =>
    recipients.flatMap((recipient) => (recipient === userId ? [] : [new NotificationEntry(recipient, userId, postId, position)]));
  switch (event.type) {
    case 'UserFollowed':
      return tell([event.followeeId], null);
    case 'PostLiked':
    case 'PostReposted':
      return tell([event.authorId], event.postId);
    case 'PostCreated':
      return tell(addresseesOf(event, namespace), event.postId);
    default:
      return [];
  }
}

/** Who is answered or mentioned, each once. */
function addresseesOf({ text, inReplyTo }: PostCreated, namespace: string): UserId[] {
  const mentioned = entitiesOf(text).handles.map((handle) => userIdOf(handle as Handle, namespace));
  return [...new Set([...(inReplyTo ? [inReplyTo.authorId] : []), ...mentioned])];
}
