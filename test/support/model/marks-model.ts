import type { RecordedCommit } from '../../../src/events/event-log.ts';
import type { UserEvent } from '../../../src/events/event-types.ts';
import { streamOwner, type UserId } from '../../../src/events/ids.ts';
import type { PostId } from '../../../src/network/model/values/post-id.ts';
import { packPosition } from '../../../src/events/position.ts';
import { extractEntities } from '../../../src/text/entities.ts';
import type { NotificationKind } from '../../../src/network/feeds/notifications/notification.ts';
import type { NetworkModel } from './network-model.ts';

// A reference model of reactions, hashtags, blocks, mutes and notifications. It applies one event at a time, as simply as possible.

/** Maps the two key columns of a row to the place of the event that created it. */
export type Places = Map<string, Map<string, string>>;

/** The key columns of each modeled table. */
export const markTables = {
  likes: ['post_id', 'user_id'],
  reposts: ['post_id', 'user_id'],
  bookmarks: ['post_id', 'user_id'],
  hashtags: ['post_id', 'tag'],
  blocks: ['blocker', 'blocked'],
  mutes: ['muter', 'muted'],
} as const;
export type MarkTable = keyof typeof markTables;

export interface ModelNotification {
  readonly kind: NotificationKind;
  readonly actor: UserId;
  readonly postId: PostId | null;
  /** The place of the first occurrence. Liking, unliking and liking again produces only one notification. */
  readonly place: string;
  /** For a follow: the unfollows since it was accepted or the account became private, and the place of the latest follow since then. */
  renewal?: { unfollows: number; place?: string };
}

export interface MarksModel {
  readonly rows: Readonly<Record<MarkTable, Places>>;
  /** Returns every notification that a user ever received, including those that are no longer visible. */
  notificationsOf(recipient: UserId): Iterable<ModelNotification>;
  /** Call this after the network model has applied the same commit. */
  apply(commit: RecordedCommit): void;
}

export function createMarksModel(network: NetworkModel): MarksModel {
  const rows = { likes: new Map(), reposts: new Map(), bookmarks: new Map(), hashtags: new Map(), blocks: new Map(), mutes: new Map() };
  const notifications = new Map<UserId, Map<string, ModelNotification>>();
  const state: State = { network, rows, notifications };
  return {
    rows,
    notificationsOf: (recipient) => [...(notifications.get(recipient)?.values() ?? [])].map((each) => renewed(network, recipient, each)),
    apply({ stream, commit, events }) {
      const user = streamOwner(stream);
      if (user === undefined || !(network.users.has(user) || network.channels.has(user))) return;
      for (const [index, event] of events.entries())
        if (event.type !== 'RunStarted' && event.type !== 'RunEnded')
          applyEvent(state, user, event, packPosition({ logId: '' as never, commit, index }).toString());
    },
  };
}

interface State {
  readonly network: NetworkModel;
  readonly rows: Record<MarkTable, Places>;
  readonly notifications: Map<UserId, Map<string, ModelNotification>>;
}

function applyEvent(state: State, user: UserId, event: UserEvent, place: string): void {
  const { rows, network } = state;
  const mark = (table: MarkTable, post: PostId) => void (network.posts.has(post) && add(rows[table], post, user, place));
  trackRenewals(state, user, event, place);
  switch (event.type) {
    case 'AccountDeleted':
      return deleteAccount(state, user);
    case 'UserBlocked':
      return isDeleted(state, event.blockedId) ? undefined : add(rows.blocks, user, event.blockedId, place);
    case 'UserUnblocked':
      return remove(rows.blocks, user, event.blockedId);
    case 'UserMuted':
      return isDeleted(state, event.mutedId) ? undefined : add(rows.mutes, user, event.mutedId, place);
    case 'UserUnmuted':
      return remove(rows.mutes, user, event.mutedId);
    case 'UserFollowed':
      return notify(state, event.followeeId, { kind: 'FOLLOW', actor: user, postId: null, place });
    case 'PostLiked':
      mark('likes', event.postId);
      return notify(state, event.authorId, { kind: 'LIKE', actor: user, postId: event.postId, place });
    case 'PostUnliked':
      return remove(rows.likes, event.postId, user);
    case 'PostReposted':
      mark('reposts', event.postId);
      return notify(state, event.authorId, { kind: 'REPOST', actor: user, postId: event.postId, place });
    case 'RepostUndone':
      return remove(rows.reposts, event.postId, user);
    case 'PostBookmarked':
      return mark('bookmarks', event.postId);
    case 'BookmarkRemoved':
      return remove(rows.bookmarks, event.postId, user);
    case 'PostCreated':
      return createPost(state, user, event, place);
    case 'PostDeleted':
      for (const table of ['likes', 'reposts', 'bookmarks', 'hashtags'] as const) rows[table].delete(event.postId);
      return;
    default:
  }
}

function trackRenewals({ notifications }: State, user: UserId, event: UserEvent, place: string): void {
  if (event.type === 'AccountLocked' || event.type === 'FollowerAccepted') {
    const follows = [...(notifications.get(user)?.values() ?? [])].filter(({ kind }) => kind === 'FOLLOW');
    for (const follow of follows)
      if (event.type === 'AccountLocked' || follow.actor === event.followerId) follow.renewal = { unfollows: 0 };
  }
  const other = 'followeeId' in event ? event.followeeId : event.type === 'UserBlocked' ? event.blockedId : undefined;
  const renewal = other && notifications.get(other)?.get(`FOLLOW ${user} null`)?.renewal;
  if (renewal && event.type === 'UserFollowed') renewal.place = place;
  else if (renewal) renewal.unfollows += 1;
}

/** While a renewed follow request is pending, its notification has the place of that request. */
function renewed({ users }: NetworkModel, recipient: UserId, notification: ModelNotification): ModelNotification {
  const { renewal, actor } = notification;
  return renewal?.place && renewal.unfollows < 2 && users.get(recipient)!.requests?.has(actor)
    ? { ...notification, place: renewal.place }
    : notification;
}

function isDeleted({ network }: State, user: UserId): boolean {
  return (network.users.get(user) ?? network.channels.get(user))?.standing === 'deleted';
}

/** Removes a deleted user's rows, and other users' reactions to their posts. The network model has already removed those posts. */
function deleteAccount({ rows, network }: State, user: UserId): void {
  for (const table of ['likes', 'reposts', 'bookmarks', 'hashtags'] as const) {
    for (const [post, users] of rows[table]) {
      if (!network.posts.has(post as PostId)) rows[table].delete(post);
      else if (table !== 'hashtags') users.delete(user);
    }
  }
  for (const table of ['blocks', 'mutes'] as const) {
    rows[table].delete(user);
    for (const others of rows[table].values()) others.delete(user);
  }
}

function createPost(state: State, author: UserId, event: Extract<UserEvent, { type: 'PostCreated' }>, place: string): void {
  const { postId, text, inReplyTo, details } = event;
  if (details?.visibility === undefined) for (const { key } of extractEntities(text).hashtags) add(state.rows.hashtags, postId, key, place);
  const parentAuthor = inReplyTo?.authorId;
  if (parentAuthor !== undefined) notify(state, parentAuthor, { kind: 'REPLY', actor: author, postId, place });
  for (const user of details?.to ?? []) notify(state, user, { kind: 'CONVERSATION', actor: author, postId, place });
  // A reply that also mentions the parent's author produces only a reply notification.
  const mentioned = state.network.posts.get(postId)?.mentioned.filter((user) => user !== parentAuthor) ?? [];
  for (const user of mentioned) notify(state, user, { kind: 'MENTION', actor: author, postId, place });
}

function notify({ notifications }: State, recipient: UserId, notification: ModelNotification): void {
  if (recipient === notification.actor) return;
  const all = notifications.get(recipient) ?? new Map<string, ModelNotification>();
  notifications.set(recipient, all);
  const key = `${notification.kind} ${notification.actor} ${notification.postId}`;
  if (!all.has(key)) all.set(key, notification);
}

function add(places: Places, one: string, other: string, place: string): void {
  const others = places.get(one) ?? new Map<string, string>();
  places.set(one, others);
  if (!others.has(other)) others.set(other, place);
}

function remove(places: Places, one: string, other: string): void {
  places.get(one)?.delete(other);
}
