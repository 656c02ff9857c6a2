import type { RecordedCommit } from '../../../src/events/event-log.ts';
import type { UserEvent } from '../../../src/events/event-types.ts';
import { userOfStream } from '../../../src/events/ids.ts';
import type { PostId } from '../../../src/network/model/post-id.ts';
import type { UserId } from '../../../src/events/ids.ts';
import { placeOf } from '../../../src/events/position.ts';
import { entitiesOf } from '../../../src/text/entities.ts';
import type { NotificationKind } from '../../../src/network/feeds/notifications/notification.ts';
import type { NetworkModel } from './network-model.ts';

// What users did with posts and with each other, and what others were told of it: one event after the other, in the simplest way.

/** By post or user, and then by the other key of the row: the place of the event that made it. */
export type Places = Map<string, Map<string, string>>;

/** By table of the network. */
export const markTables = {
  likes: ['post_id', 'user_id'],
  reposts: ['post_id', 'user_id'],
  bookmarks: ['post_id', 'user_id'],
  hashtags: ['post_id', 'tag'],
  blocks: ['blocker', 'blocked'],
  mutes: ['muter', 'muted'],
} as const;
export type MarkTable = keyof typeof markTables;

export interface Told {
  readonly kind: NotificationKind;
  readonly actor: UserId;
  readonly postId: PostId | null;
  /** Of the first time. Who likes, unlikes and likes again is announced once. */
  readonly place: string;
  /** For a follow: the unfollows since it was accepted or the account became private, and the place of the latest follow since then. */
  renewal?: { unfollows: number; place?: string };
}

export interface MarksModel {
  readonly rows: Readonly<Record<MarkTable, Places>>;
  /** What each user was ever told, whether it still holds or not. */
  toldTo(recipient: UserId): Iterable<Told>;
  /** After `network` has applied the same commit. */
  apply(commit: RecordedCommit): void;
}

export function createMarksModel(network: NetworkModel): MarksModel {
  const rows = { likes: new Map(), reposts: new Map(), bookmarks: new Map(), hashtags: new Map(), blocks: new Map(), mutes: new Map() };
  const told = new Map<UserId, Map<string, Told>>();
  const state: State = { network, rows, told };
  return {
    rows,
    toldTo: (recipient) => [...(told.get(recipient)?.values() ?? [])].map((each) => renewed(network, recipient, each)),
    apply({ stream, commit, events }) {
      const user = userOfStream(stream);
      if (user === undefined || !network.users.has(user)) return;
      for (const [index, event] of events.entries())
        if (event.type !== 'RunStarted' && event.type !== 'RunEnded')
          applyEvent(state, user, event, placeOf({ logId: '' as never, commit, index }).toString());
    },
  };
}

interface State {
  readonly network: NetworkModel;
  readonly rows: Record<MarkTable, Places>;
  readonly told: Map<UserId, Map<string, Told>>;
}

function applyEvent(state: State, user: UserId, event: UserEvent, place: string): void {
  const { rows, network } = state;
  const mark = (table: MarkTable, post: PostId) => void (network.posts.has(post) && add(rows[table], post, user, place));
  trackRenewals(state, user, event, place);
  switch (event.type) {
    case 'AccountDeleted':
      return depart(state, user);
    case 'UserBlocked':
      return isDeleted(state, event.blockedId) ? undefined : add(rows.blocks, user, event.blockedId, place);
    case 'UserUnblocked':
      return remove(rows.blocks, user, event.blockedId);
    case 'UserMuted':
      return isDeleted(state, event.mutedId) ? undefined : add(rows.mutes, user, event.mutedId, place);
    case 'UserUnmuted':
      return remove(rows.mutes, user, event.mutedId);
    case 'UserFollowed':
      return tell(state, event.followeeId, { kind: 'FOLLOW', actor: user, postId: null, place });
    case 'PostLiked':
      mark('likes', event.postId);
      return tell(state, event.authorId, { kind: 'LIKE', actor: user, postId: event.postId, place });
    case 'PostUnliked':
      return remove(rows.likes, event.postId, user);
    case 'PostReposted':
      mark('reposts', event.postId);
      return tell(state, event.authorId, { kind: 'REPOST', actor: user, postId: event.postId, place });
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

function trackRenewals({ told }: State, user: UserId, event: UserEvent, place: string): void {
  if (event.type === 'AccountLocked' || event.type === 'FollowerAccepted') {
    const follows = [...(told.get(user)?.values() ?? [])].filter(({ kind }) => kind === 'FOLLOW');
    for (const follow of follows)
      if (event.type === 'AccountLocked' || follow.actor === event.followerId) follow.renewal = { unfollows: 0 };
  }
  const other = 'followeeId' in event ? event.followeeId : event.type === 'UserBlocked' ? event.blockedId : undefined;
  const renewal = other && told.get(other)?.get(`FOLLOW ${user} null`)?.renewal;
  if (renewal && event.type === 'UserFollowed') renewal.place = place;
  else if (renewal) renewal.unfollows += 1;
}

/** While a renewed follow request is pending, its notification has the place of that request. */
function renewed({ users }: NetworkModel, recipient: UserId, told: Told): Told {
  const { renewal, actor } = told;
  return renewal?.place && renewal.unfollows < 2 && users.get(recipient)!.requests?.has(actor) ? { ...told, place: renewal.place } : told;
}

function isDeleted({ network }: State, user: UserId): boolean {
  return network.users.get(user)?.standing === 'deleted';
}

/** All of the user's goes, and what others did with the user's posts, which `network` has taken out already. */
function depart({ rows, network }: State, user: UserId): void {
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
  if (details?.visibility === undefined) for (const { key } of entitiesOf(text).hashtags) add(state.rows.hashtags, postId, key, place);
  const answered = inReplyTo?.authorId;
  if (answered !== undefined) tell(state, answered, { kind: 'REPLY', actor: author, postId, place });
  for (const user of details?.to ?? []) tell(state, user, { kind: 'CONVERSATION', actor: author, postId, place });
  // An answer that also mentions its receiver is an answer.
  const mentioned = state.network.posts.get(postId)?.mentioned.filter((user) => user !== answered) ?? [];
  for (const user of mentioned) tell(state, user, { kind: 'MENTION', actor: author, postId, place });
}

function tell({ told }: State, recipient: UserId, news: Told): void {
  if (recipient === news.actor) return;
  const all = told.get(recipient) ?? new Map<string, Told>();
  told.set(recipient, all);
  const key = `${news.kind} ${news.actor} ${news.postId}`;
  if (!all.has(key)) all.set(key, news);
}

function add(places: Places, one: string, other: string, place: string): void {
  const others = places.get(one) ?? new Map<string, string>();
  places.set(one, others);
  if (!others.has(other)) others.set(other, place);
}

function remove(places: Places, one: string, other: string): void {
  places.get(one)?.delete(other);
}
