import type { RecordedCommit } from '../../../src/events/event-log.ts';
import type { UserEvent } from '../../../src/events/event-types.ts';
import { userIdOf, streamOwner, type UserId } from '../../../src/events/ids.ts';
import type { AccountKey } from '../../../src/platform/handle.ts';
import type { PostId } from '../../../src/network/model/values/post-id.ts';
import { packPosition } from '../../../src/events/position.ts';
import { mentionedKeys } from '../../../src/network/content/posts/details.ts';
import type { Findings } from '../../../src/operations/verify/findings.ts';
import { applyToChannels } from './channel-model.ts';
import { digestOf, digestsOf, type ModelChannel, type ModelPost, type ModelUser, type UserTexts, type When } from './model-rows.ts';
import { applyReport, type ReportModel } from './reports.ts';
import { findSystemStream } from '../../../src/network/system-streams.ts';

// A reference model of users, channels, follows and posts. It applies one event at a time, as simply as possible, whereas the real projection uses
// batches, SQL counters and bulk loading. Texts are stored as hashes to save memory.

export interface NetworkModel {
  readonly users: ReadonlyMap<UserId, ModelUser>;
  readonly channels: ReadonlyMap<UserId, ModelChannel>;
  readonly posts: ReadonlyMap<PostId, ModelPost>;
  readonly reports: ReportModel;
  apply(commit: RecordedCommit): void;
}

export function createNetworkModel(namespace: string, findings: Findings): NetworkModel {
  const state: State = {
    namespace,
    accounts: new Map(),
    users: new Map(),
    channels: new Map(),
    posts: new Map(),
    reports: new Map(),
    early: new Map(),
  };
  return {
    users: state.users,
    channels: state.channels,
    posts: state.posts,
    reports: state.reports,
    apply(commit) {
      const id = streamOwner(commit.stream);
      for (const [index, event] of commit.events.entries()) {
        if (findSystemStream(event) !== undefined) continue;
        // The statistics model checks these.
        if (event.type === 'RunStarted' || event.type === 'RunEnded') continue;
        const place = packPosition({ logId: '' as never, commit: commit.commit, index }).toString();
        const problem =
          id === undefined ? 'is outside a user stream' : applyEvent(state, id, event, { commit: commit.commit, place, time: commit.time });
        if (problem !== undefined)
          findings.addFault('impossibleEvents', `commit ${commit.commit} (${commit.stream}): ${event.type} ${problem}`);
      }
    },
  };
}

interface State {
  readonly namespace: string;
  /** Both users and channels. */
  readonly accounts: Map<UserId, ModelUser>;
  readonly users: Map<UserId, ModelUser>;
  readonly channels: Map<UserId, ModelChannel>;
  readonly posts: Map<PostId, ModelPost>;
  readonly reports: ReportModel;
  /** Follower counts of users who have not registered yet. This should stay empty. */
  readonly early: Map<UserId, number>;
}

/** Applies one event. Returns a description of the problem if no actor could have produced it. */
function applyEvent(state: State, id: UserId, event: UserEvent, when: When): string | undefined {
  if (event.type === 'UserRegistered') return register(state, id, event, when);
  if (event.type === 'ChannelCreated') return createChannel(state, id, event, when);
  if (event.type === 'HandleClaimed' || event.type === 'HandleClaimsVoided') return undefined;
  const user = state.accounts.get(id);
  if (user === undefined) return 'comes before its user has registered';
  applyToChannels(state.channels, id, event, when.place);
  switch (event.type) {
    case 'UserFollowed':
      return follow(state, user, event.followeeId, when);
    case 'FollowOptionChosen':
      return chooseOption(user, event, when);
    case 'UserUnfollowed':
      if (endFollow(state, user, event.followeeId)) return undefined;
      return user.lostFollows.delete(event.followeeId) ? undefined : 'ends a follow that does not exist';
    case 'AccountLocked':
      user.requests = new Map();
      return undefined;
    case 'AccountUnlocked':
      for (const follower of user.requests?.keys() ?? []) acceptFollower(state, user, follower, when);
      return (user.requests = undefined);
    case 'FollowerAccepted':
      return acceptFollower(state, user, event.followerId, when);
    case 'FollowerRemoved': {
      const follower = state.accounts.get(event.followerId)!;
      if (endFollow(state, follower, id)) follower.lostFollows.add(id);
      return undefined;
    }
    case 'UserBlocked':
      return block(state, user, event.blockedId);
    case 'UserUnblocked':
      user.blocked.delete(event.blockedId);
      state.accounts.get(event.blockedId)?.followOptions.delete(id);
      state.accounts.get(event.blockedId)?.blockedBy.delete(id);
      return undefined;
    case 'UserMuted':
      if (!isDeleted(state, event.mutedId)) user.muted.add(event.mutedId);
      return undefined;
    case 'UserUnmuted':
      user.muted.delete(event.mutedId);
      return undefined;
    case 'PostLiked':
      state.posts.get(event.postId)?.likes.add(id);
      return undefined;
    case 'PostUnliked':
      state.posts.get(event.postId)?.likes.delete(id);
      return undefined;
    case 'PostReposted':
      return repost(state, user, event.postId, when);
    case 'RepostUndone':
      user.reposts.delete(event.postId);
      state.posts.get(event.postId)?.reposters.delete(id);
      return undefined;
    case 'PostCreated':
      return createPost(state, user, event, when);
    case 'PostDeleted':
      return deletePost(state, user, event.postId);
    case 'HandleChanged':
      user.handle = event.handle;
      return undefined;
    case 'ProfileChanged':
      if (event.name !== undefined) user.texts.name = digestOf(event.name);
      if (event.bio !== undefined) user.texts.bio = digestOf(event.bio);
      return undefined;
    case 'ModerationDecided':
      return event.reportIds.map((reportId) => applyReport(state.reports, id, { type: 'ReportClosed', reportId }, when)).find(Boolean);
    case 'ReportMade':
    case 'ReportClosed':
      return applyReport(state.reports, id, event, when);
    case 'PasswordChanged':
      user.texts.password_hash = digestOf(event.passwordHash);
      return undefined;
    case 'AccountSuspended':
    case 'AccountRestored':
      user.standing = event.type === 'AccountSuspended' ? 'suspended' : 'active';
      return undefined;
    case 'AccountDeleted':
      return deleteAccount(state, user);
    // Events that are not modeled are ignored.
    default:
      return undefined;
  }
}

type EventOf<Type extends UserEvent['type']> = Extract<UserEvent, { type: Type }>;

function newAccount(state: State, id: UserId, handle: AccountKey, texts: UserTexts, { place, time }: When): ModelUser {
  const followers = state.early.get(id) ?? 0;
  const sets = { lostFollows: new Set<UserId>(), blocked: new Set<UserId>(), blockedBy: new Set<UserId>(), muted: new Set<UserId>() };
  const maps = { followees: new Map(), followOptions: new Map(), posts: new Map(), reposts: new Map() };
  return { id, handle, place, createdAt: time, texts: digestsOf(texts), standing: 'active', followers, ...sets, ...maps };
}

function register(state: State, id: UserId, { handle, name, passwordHash }: EventOf<'UserRegistered'>, when: When): string | undefined {
  if (state.accounts.has(id)) return 'registers a second time';
  const user = newAccount(state, id, handle, { name, bio: '', password_hash: passwordHash }, when);
  for (const map of [state.users, state.accounts]) map.set(id, user);
  return id === userIdOf(handle, state.namespace) ? undefined : 'registers a handle that belongs to another id';
}

function createChannel(state: State, id: UserId, { access, posting }: EventOf<'ChannelCreated'>, when: When): string | undefined {
  if (state.accounts.has(id)) return 'reuses the id of another account';
  const account = newAccount(state, id, '' as AccountKey, { name: '', bio: '', password_hash: '' }, when);
  const channel = {
    ...account,
    access,
    posting,
    managers: new Set<UserId>(),
    invited: new Map(),
    notices: [],
    requestCounts: new Map(),
    optOuts: new Set<UserId>(),
  };
  state.channels.set(id, channel);
  state.accounts.set(id, channel);
  return undefined;
}

function createPost(state: State, author: ModelUser, event: EventOf<'PostCreated'>, { commit, place, time }: When): string | undefined {
  const { postId: id, text, inReplyTo } = event;
  if (state.posts.has(id)) return 'reuses the id of another post';
  const mentioned = mentionedKeys(event).map((key) => userIdOf(key, state.namespace));
  const parent = { inReplyTo: inReplyTo?.postId ?? null, parentAuthor: inReplyTo?.authorId ?? null };
  const marks = { likes: new Set<UserId>(), reposters: new Set<UserId>(), replies: 0 };
  const known = mentioned.filter((user) => state.users.has(user));
  const post = {
    id,
    author: author.id,
    channel: event.details?.channel?.id ?? null,
    commit,
    place,
    createdAt: time,
    ...parent,
    isPublic: !event.details?.visibility,
    mentioned: known,
    text: digestOf(text),
    ...marks,
  };
  state.posts.set(id, post);
  author.posts.set(id, post);
  if (post.channel && !isDeleted(state, post.channel)) state.channels.get(post.channel)!.posts.set(id, post);
  const parentPost = inReplyTo && state.posts.get(inReplyTo.postId);
  if (parentPost) parentPost.replies += 1;
  return undefined;
}

function deletePost({ users, channels, posts }: State, author: ModelUser, id: PostId): string | undefined {
  const post = author.posts.get(id);
  if (post === undefined) return 'deletes a post that the user does not own';
  author.posts.delete(id);
  if (post.channel) channels.get(post.channel)!.posts.delete(id);
  posts.delete(id);
  for (const reposter of post.reposters) users.get(reposter)?.reposts.delete(id);
  const parentPost = post.inReplyTo === null ? undefined : posts.get(post.inReplyTo);
  if (parentPost) parentPost.replies -= 1;
  return undefined;
}

function repost({ posts }: State, user: ModelUser, id: PostId, when: When): undefined {
  const post = posts.get(id);
  if (post === undefined || post.reposters.has(user.id)) return;
  post.reposters.add(user.id);
  user.reposts.set(id, when);
}

function follow(state: State, user: ModelUser, followee: UserId, when: When): string | undefined {
  if (followee === user.id) return 'is a self-follow';
  if (user.followees.has(followee)) return 'follows a user who is already followed';
  if (user.blocked.has(followee) || user.blockedBy.has(followee) || isDeleted(state, followee)) {
    user.lostFollows.add(followee);
    return undefined;
  }
  user.lostFollows.delete(followee);
  if (state.accounts.get(followee)?.requests?.set(user.id, when)) return undefined;
  user.followees.set(followee, when);
  countFollower(state, followee, 1);
  return undefined;
}

/** Choosing an option that is already on changes nothing, so the notifications since the first choice remain. */
function chooseOption({ followOptions }: ModelUser, { followeeId, option, on }: EventOf<'FollowOptionChosen'>, { place }: When): undefined {
  const chosen = followOptions.get(followeeId);
  followOptions.set(followeeId, { ...chosen, [option]: on ? (chosen?.[option] ?? place) : undefined });
}

function acceptFollower(state: State, user: ModelUser, follower: UserId, { place }: When): undefined {
  const request = user.requests?.get(follower);
  if (!user.requests?.delete(follower) || isDeleted(state, follower)) return;
  state.accounts.get(follower)!.followees.set(user.id, { ...request!, acceptedAt: place });
  countFollower(state, user.id, 1);
}

function endFollow(state: State, user: ModelUser, followee: UserId): boolean {
  user.followOptions.delete(followee);
  const ended = user.followees.delete(followee);
  if (ended) countFollower(state, followee, -1);
  return ended || state.accounts.get(followee)?.requests?.delete(user.id) === true;
}

function block(state: State, user: ModelUser, otherId: UserId): string | undefined {
  if (otherId === user.id) return 'is a self-block';
  const other = state.accounts.get(otherId);
  if (isDeleted(state, otherId)) return undefined;
  user.blocked.add(otherId);
  other?.blockedBy.add(user.id);
  if (endFollow(state, user, otherId)) user.lostFollows.add(otherId);
  if (other && endFollow(state, other, user.id)) other.lostFollows.add(user.id);
  return undefined;
}

function isDeleted({ accounts }: State, id: UserId): boolean {
  return accounts.get(id)?.standing === 'deleted';
}

/** Removes all of a user's content and relationships. */
function deleteAccount(state: State, user: ModelUser): undefined {
  user.standing = 'deleted';
  Object.assign(user.texts, digestsOf({ name: '', bio: '', password_hash: '' }));
  for (const id of [...user.posts.keys()]) deletePost(state, user, id);
  for (const id of user.reposts.keys()) state.posts.get(id)?.reposters.delete(user.id);
  user.reposts.clear();
  for (const post of state.posts.values()) post.likes.delete(user.id);
  for (const followee of [...user.followees.keys()]) endFollow(state, user, followee);
  for (const other of state.accounts.values()) {
    if (endFollow(state, other, user.id)) other.lostFollows.add(user.id);
    for (const set of [other.blocked, other.blockedBy, other.muted]) set.delete(user.id);
  }
  for (const set of [user.blocked, user.blockedBy, user.muted]) set.clear();
}

function countFollower({ accounts, early }: State, followee: UserId, change: 1 | -1): void {
  const user = accounts.get(followee);
  if (user) user.followers += change;
  else early.set(followee, (early.get(followee) ?? 0) + change);
}
