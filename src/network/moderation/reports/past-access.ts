import type { EventLog } from '../../../events/event-log.ts';
import type { DomainEvent } from '../../../events/event-types.ts';
import { userStreamOf, type UserId } from '../../../events/ids.ts';
import type { PostId } from '../../model/values/post-id.ts';
import type { VersionRange } from './events.ts';
import type { Viewer } from '../../visibility/accounts-policy.ts';
import { canViewPost, isInBaseAudience, type PostAccess } from '../../visibility/policy.ts';
import { mentionedKeys } from '../../content/posts/details.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import { changesManagers, otherUserOf } from '../../model/live/account-events.ts';
import type { AccountKey } from '../../../platform/handle.ts';

// A restricted post must stay reportable after a block, an edit or a deletion, but a report must not reveal text that the reporter
// never had access to. The read model stores only current access, and a history of all follows would slow every follow and replay. This
// check is rare and counts against the rate limit for reports, so it reads the event streams of the two users, and of the post's channel, instead.

export interface AccessQuery extends Pick<PostRow, 'restrictedTo' | 'channel'> {
  readonly postId: PostId;
  readonly authorId: UserId;
  readonly readerId: UserId;
  readonly readerKey: AccountKey;
}

export interface PastAccess {
  readonly versions: VersionRange;
  readonly coversAllVersions: boolean;
}

/** The reader's relationship with the author or the channel. */
interface Relation {
  follow: 'none' | 'requested' | 'active';
  locked: boolean;
  blocks: boolean;
  blockedBy: boolean;
  manages?: boolean;
}

interface State {
  registered: boolean;
  relations: ReadonlyMap<UserId, Relation>;
  limited: boolean;
  postExists: boolean;
  version: number;
  repliedTo: boolean;
  /** `unresolved`: the text had the handle before the account existed, which grants no access. */
  mention: 'none' | 'unresolved' | 'resolved';
}

type Change = (state: State) => void;

/** Returns undefined if the reader never had access to this restricted post. */
export async function findPastAccess(log: Pick<EventLog, 'read'>, query: AccessQuery): Promise<PastAccess | undefined> {
  // Users cannot report their own posts.
  if (query.readerId === query.authorId) return undefined;
  const others = [query.authorId, ...(query.channel ? [query.channel.id] : [])];
  const streams = await Promise.all([
    readChanges(log, query.readerId, (event) => readerChange(event, others)),
    ...others.map((other) => readChanges(log, other, (event) => postChange(event, other, query) ?? audienceChange(event, other, query))),
  ]);
  const state: State = {
    registered: false,
    relations: new Map(others.map((other) => [other, { follow: 'none', locked: false, blocks: false, blockedBy: false }])),
    limited: false,
    postExists: false,
    version: 0,
    repliedTo: false,
    mention: 'none',
  };
  let versions: VersionRange | undefined;
  for (const { change } of streams.flat().toSorted((a, b) => a.commit - b.commit)) {
    change(state);
    for (const relation of state.relations.values()) if (relation.blocks || relation.blockedBy) relation.follow = 'none';
    if (!state.postExists) continue;
    const [reader, post] = [readerAt(state, query), postAt(state, query)];
    if (!canViewPost(reader, post, state.limited ? 'limited' : 'active')) continue;
    // A mention alone gives no access to the versions before it.
    versions = { first: isInBaseAudience(reader, post) ? 0 : (versions?.first ?? state.version), last: state.version };
  }
  return versions && { versions, coversAllVersions: versions.first === 0 && versions.last === state.version };
}

function readerAt({ relations }: State, { readerId }: AccessQuery): Viewer {
  const those = (applies: (relation: Relation) => boolean) => new Set([...relations.keys()].filter((id) => applies(relations.get(id)!)));
  return {
    viewerId: readerId,
    followees: those(({ follow }) => follow === 'active'),
    blocked: those(({ blocks }) => blocks),
    blockedBy: those(({ blockedBy }) => blockedBy),
    muted: new Set(),
    managedChannels: those(({ manages = false }) => manages),
  };
}

function postAt({ repliedTo, mention }: State, { readerId, authorId, restrictedTo, channel }: AccessQuery): PostAccess {
  return {
    row: {
      author: { id: authorId },
      parentAuthorId: repliedTo ? readerId : null,
      restrictedTo,
      unlisted: true,
      ...(channel && { channel }),
    },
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

const update =
  (other: UserId, toValues: (relation: Relation) => Partial<Relation>): Change =>
  ({ relations }) =>
    Object.assign(relations.get(other)!, toValues(relations.get(other)!));

function readerChange(event: DomainEvent, others: readonly UserId[]): Change | undefined {
  if (event.type === 'UserRegistered') return set({ registered: true });
  const other = otherUserOf(event);
  if (other === undefined || !others.includes(other)) return undefined;
  if (event.type === 'UserFollowed') return update(other, ({ locked }) => ({ follow: locked ? 'requested' : 'active' }));
  if (event.type === 'UserUnfollowed') return update(other, () => ({ follow: 'none' }));
  return 'blockedId' in event ? update(other, () => ({ blocks: event.type === 'UserBlocked' })) : undefined;
}

function audienceChange(event: DomainEvent, user: UserId, { readerId }: AccessQuery): Change | undefined {
  if (event.type === 'AccountLocked') return update(user, () => ({ locked: true }));
  if (event.type === 'AccountUnlocked') return update(user, (relation) => ({ locked: false, ...acceptRequest(relation) }));
  if (event.type === 'AccountLimited' || event.type === 'AccountUnlimited') return set({ limited: event.type === 'AccountLimited' });
  if (event.type === 'FollowerAccepted' && event.followerId === readerId) return update(user, acceptRequest);
  if (event.type === 'FollowerRemoved' && event.followerId === readerId) return update(user, () => ({ follow: 'none' }));
  if (changesManagers(event) && event.userId === readerId) return update(user, () => ({ manages: event.type === 'ChannelManagerAdded' }));
  if ('blockedId' in event && event.blockedId === readerId) return update(user, () => ({ blockedBy: event.type === 'UserBlocked' }));
  return undefined;
}

const acceptRequest = ({ follow }: Relation): Partial<Relation> => (follow === 'requested' ? { follow: 'active' } : {});

function postChange(event: DomainEvent, user: UserId, { postId, readerId, readerKey, authorId }: AccessQuery): Change | undefined {
  if (user !== authorId) return undefined;
  if (event.type === 'AccountDeleted' || (event.type === 'PostDeleted' && event.postId === postId)) return set({ postExists: false });
  if (event.type === 'PostRestored' && event.postId === postId) return set({ postExists: true });
  if ((event.type !== 'PostCreated' && event.type !== 'PostEdited') || event.postId !== postId) return undefined;
  return (state) => {
    state.postExists = true;
    if (event.type === 'PostEdited') state.version += 1;
    else state.repliedTo = event.inReplyTo?.authorId === readerId;
    if (!mentionedKeys(event).includes(readerKey)) state.mention = 'none';
    else if (state.mention === 'none') state.mention = state.registered ? 'resolved' : 'unresolved';
  };
}
