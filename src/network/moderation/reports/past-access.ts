import type { EventLog } from '../../../events/event-log.ts';
import type { DomainEvent } from '../../../events/event-types.ts';
import { userStreamOf, type UserId } from '../../../events/ids.ts';
import type { PostId } from '../../model/post-id.ts';
import type { VersionRange } from './events.ts';
import type { Viewer } from '../../visibility/accounts-policy.ts';
import { canViewPost, isInBaseAudience, type PostAccess } from '../../visibility/policy.ts';
import { mentionedHandles } from '../../content/posts/details.ts';

// A followers-only post must stay reportable after a block, an edit or a deletion, but a report must not reveal text that the reporter
// never had access to. The read model stores only current access, and a history of all follows would slow every follow and replay. This
// check is rare and counts against the rate limit for reports, so it reads the event streams of the two users instead.

export interface AccessQuery {
  readonly postId: PostId;
  readonly authorId: UserId;
  readonly readerId: UserId;
  readonly readerHandle: string;
}

export interface PastAccess {
  readonly versions: VersionRange;
  readonly coversAllVersions: boolean;
}

interface State {
  registered: boolean;
  follow: 'none' | 'requested' | 'active';
  locked: boolean;
  limited: boolean;
  blocksAuthor: boolean;
  blockedByAuthor: boolean;
  postExists: boolean;
  version: number;
  repliedTo: boolean;
  /** `unresolved`: the text had the handle before the account existed, which grants no access. */
  mention: 'none' | 'unresolved' | 'resolved';
}

type Change = (state: State) => void;

/** Returns undefined if the reader never had access to this followers-only post. */
export async function findPastAccess(log: Pick<EventLog, 'read'>, query: AccessQuery): Promise<PastAccess | undefined> {
  // Users cannot report their own posts.
  if (query.readerId === query.authorId) return undefined;
  const streams = await Promise.all([
    readChanges(log, query.readerId, (event) => readerChange(event, query)),
    readChanges(log, query.authorId, (event) => postChange(event, query) ?? audienceChange(event, query)),
  ]);
  const state: State = {
    registered: false,
    follow: 'none',
    locked: false,
    limited: false,
    blocksAuthor: false,
    blockedByAuthor: false,
    postExists: false,
    version: 0,
    repliedTo: false,
    mention: 'none',
  };
  let versions: VersionRange | undefined;
  for (const { change } of streams.flat().toSorted((a, b) => a.commit - b.commit)) {
    change(state);
    if (state.blocksAuthor || state.blockedByAuthor) state.follow = 'none';
    if (!state.postExists) continue;
    const [reader, post] = [readerAt(state, query), postAt(state, query)];
    if (!canViewPost(reader, post, state.limited ? 'limited' : 'active')) continue;
    // A mention alone gives no access to the versions before it.
    versions = { first: isInBaseAudience(reader, post) ? 0 : (versions?.first ?? state.version), last: state.version };
  }
  return versions && { versions, coversAllVersions: versions.first === 0 && versions.last === state.version };
}

function readerAt({ follow, blocksAuthor, blockedByAuthor }: State, { readerId, authorId }: AccessQuery): Viewer {
  const authorIf = (applies: boolean) => new Set(applies ? [authorId] : []);
  return {
    viewerId: readerId,
    followees: authorIf(follow === 'active'),
    blocked: authorIf(blocksAuthor),
    blockedBy: authorIf(blockedByAuthor),
    muted: new Set(),
  };
}

function postAt({ repliedTo, mention }: State, { readerId, authorId }: AccessQuery): PostAccess {
  return {
    row: { author: { id: authorId }, parentAuthorId: repliedTo ? readerId : null, followersOnly: true, unlisted: true },
    mentionedIds: mention === 'resolved' ? [readerId] : [],
  };
}

async function readChanges(log: Pick<EventLog, 'read'>, user: UserId, toChange: (event: DomainEvent) => Change | undefined) {
  const changes: { commit: number; change: Change }[] = [];
  for await (const batch of log.read(userStreamOf(user)))
    for (const { commit, events } of batch) for (const change of events.map(toChange)) if (change) changes.push({ commit, change });
  return changes;
}

const set =
  (values: Partial<State>): Change =>
  (state) =>
    Object.assign(state, values);

function readerChange(event: DomainEvent, { authorId }: AccessQuery): Change | undefined {
  if (event.type === 'UserRegistered') return set({ registered: true });
  if (event.type === 'UserFollowed' && event.followeeId === authorId)
    return (state) => (state.follow = state.locked ? 'requested' : 'active');
  if (event.type === 'UserUnfollowed' && event.followeeId === authorId) return set({ follow: 'none' });
  if ('blockedId' in event && event.blockedId === authorId) return set({ blocksAuthor: event.type === 'UserBlocked' });
  return undefined;
}

function audienceChange(event: DomainEvent, { readerId }: AccessQuery): Change | undefined {
  if (event.type === 'AccountLocked') return set({ locked: true });
  if (event.type === 'AccountUnlocked') return unlock;
  if (event.type === 'AccountLimited' || event.type === 'AccountUnlimited') return set({ limited: event.type === 'AccountLimited' });
  if (event.type === 'FollowerAccepted' && event.followerId === readerId) return acceptRequest;
  if (event.type === 'FollowerRemoved' && event.followerId === readerId) return set({ follow: 'none' });
  if ('blockedId' in event && event.blockedId === readerId) return set({ blockedByAuthor: event.type === 'UserBlocked' });
  return undefined;
}

function unlock(state: State): void {
  state.locked = false;
  acceptRequest(state);
}

function acceptRequest(state: State): void {
  if (state.follow === 'requested') state.follow = 'active';
}

function postChange(event: DomainEvent, { postId, readerId, readerHandle }: AccessQuery): Change | undefined {
  if (event.type === 'AccountDeleted' || (event.type === 'PostDeleted' && event.postId === postId)) return set({ postExists: false });
  if ((event.type !== 'PostCreated' && event.type !== 'PostEdited') || event.postId !== postId) return undefined;
  return (state) => {
    state.postExists = true;
    if (event.type === 'PostEdited') state.version += 1;
    else state.repliedTo = event.inReplyTo?.authorId === readerId;
    if (!mentionedHandles(event).includes(readerHandle)) state.mention = 'none';
    else if (state.mention === 'none') state.mention = state.registered ? 'resolved' : 'unresolved';
  };
}
