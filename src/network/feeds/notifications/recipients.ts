import type { DomainEvent } from '../../../events/event-types.ts';
import { type UserId, type LogId, streamOwner, userIdOf } from '../../../events/ids.ts';
import { type Queryable, plainArray } from '../../../projections/postgres/database.ts';
import { newlyMentioned } from '../../content/edits/events.ts';
import { isSilent, mentionedKeys, ownerOf } from '../../content/posts/details.ts';
import type { PostCreated } from '../../content/posts/events.ts';
import { threadOf } from '../../content/threads/rules.ts';
import { hasRequested } from '../../graph/follow-requests/queries.ts';
import { messageTime } from '../../messaging/direct-messages/events.ts';
import { live } from '../../model/sql/live-schema.ts';
import { postTime } from '../../model/values/post-id.ts';
import { mayNotifyFollowers } from './new-posts.ts';
import { type Position, positionParameter } from '../../../events/position.ts';
import type { RecordedCommit } from '../../../events/event-log.ts';
import { isChannelId } from '../../model/values/channel.ts';
import { recipientsInChannel } from './of-channels/recipients.ts';

// Whom an event may notify. Subscriptions, Web Push, email and the notification feed all start here. Blocks, mutes, filters and audiences
// are applied later, when the notification is read with `findNotifications`.

export interface Cause {
  readonly event: DomainEvent;
  /** The user who acted. */
  readonly user: UserId;
  readonly position: Position;
  /** The time of the commit. */
  readonly time: number;
  /** False if it is known that no follower has asked to be notified about this post. */
  readonly hasFollowersToNotify?: boolean | undefined;
  /** Whether to find the followers of a reply's thread too. */
  readonly groupThreads?: boolean | null | undefined;
}

/**
 * - `addressed`: a post replies to, quotes or mentions the recipient, or continues their thread.
 * - `backdated`: the same, for a post that was imported with its date. It appears among the notifications, but should alert no device.
 * - `update`: a post that the recipient reposted, quoted or voted in was edited, or its poll has ended.
 * - `channel`: an invitation, a request to join, the answer to either, a new role, or the removal or restoration of the recipient's post.
 * - `new-post`: the recipient has asked to be notified about the posts of the author or of the channel.
 * - `thread`: the recipient follows the thread of a reply.
 */
export type Reason =
  | 'addressed'
  | 'backdated'
  | 'message'
  | 'follow'
  | 'reaction'
  | 'record'
  | 'update'
  | 'new-post'
  | 'channel'
  | 'thread';

export interface Candidate<Source extends Cause = Cause> {
  readonly cause: Source;
  readonly recipient: UserId;
  readonly reason: Reason;
}

/** An author can have any number of followers, so each caller bounds the result in one of these ways. */
export type Bound =
  /** Other users may be left out. */
  | { readonly among: readonly UserId[] }
  /** The same, for an SQL condition on a user's id. */
  | { readonly where: (user: string) => string }
  /** Returns the first `limit` candidates. In the first event, it starts after the recipient `after`. */
  | { readonly limit: number; readonly after: UserId | undefined };

interface Ports {
  readonly database: Queryable;
  readonly namespace: string;
}

/**
 * Returns each candidate once, ordered by event and then by recipient. The read model must have applied the events for which
 * `needsReadModel` is true.
 */
export async function findRecipients<Source extends Cause>(
  { database, namespace }: Ports,
  causes: readonly Source[],
  bound: Bound,
): Promise<Candidate<Source>[]> {
  const stored = await selectStoredRecipients(database, causes, bound);
  const candidates = causes.flatMap((cause, index) => {
    const reasons = new Map<UserId, Reason>();
    for (const [recipient, followsOnly] of stored.get(index) ?? [])
      reasons.set(recipient, followsOnly ? 'thread' : (storedReasons[cause.event.type] ?? 'update'));
    const [reason, named] = namedRecipients(cause, namespace);
    for (const recipient of named) if (recipient !== cause.user || reason === 'channel') reasons.set(recipient, reason);
    const after = (index === 0 && 'after' in bound && bound.after) || '';
    const recipients = [...reasons.keys()].filter((recipient) => recipient > after).toSorted();
    return recipients.map((recipient) => ({ cause, recipient, reason: reasons.get(recipient)! }));
  });
  return 'limit' in bound ? candidates.slice(0, bound.limit) : candidates;
}

/** The candidates that the event itself names. Finding them needs no query. */
export function namedRecipients(
  { event, user, time }: Pick<Cause, 'event' | 'user' | 'time'>,
  namespace: string,
): readonly [Reason, readonly UserId[]] {
  // oxlint-disable-next-line typescript/switch-exhaustiveness-check -- most events notify nobody
  switch (event.type) {
    case 'PostCreated':
      return [postTime(event.postId, time) === time ? 'addressed' : 'backdated', addresseesOf(event, namespace)];
    case 'PostEdited':
      return ['addressed', newlyMentioned(event, namespace)];
    case 'MessageSent':
      return ['message', messageTime(event.messageId, time) === time ? event.to : []];
    case 'UserFollowed':
      return ['follow', event.originalTime === undefined && !isChannelId(event.followeeId) ? [event.followeeId] : []];
    case 'FollowerAccepted':
      return ['follow', event.notifies ? [event.followerId] : []];
    case 'PostLiked':
    case 'PostReposted':
      return ['reaction', event.originalTime === undefined ? [event.authorId] : []];
    case 'RecordCreated':
      return ['record', event.notifies ? [event.notifies.userId] : []];
    default:
      return ['channel', recipientsInChannel(event, user)];
  }
}

const storedReasons: Partial<Record<DomainEvent['type'], Reason>> = { PostCreated: 'new-post', UserFollowed: 'channel' };

/** The users who are replied to, quoted, mentioned or part of the thread, each once. */
export function addresseesOf(post: PostCreated, namespace: string): UserId[] {
  if (isSilent(post)) return [];
  const { inReplyTo, details } = post;
  const mentioned = mentionedKeys(post).map((key) => userIdOf(key, namespace));
  return [...new Set([inReplyTo?.authorId, details?.quote?.authorId, ...mentioned, ...(details?.to ?? [])])].filter(
    (id) => id !== undefined,
  );
}

/** Whether only the read model knows all of the event's recipients. */
export function needsReadModel(cause: Cause): boolean {
  const { event, user, time, hasFollowersToNotify = true } = cause;
  if (notifiesThread(cause)) return true;
  if (event.type === 'UserFollowed') return isChannelId(event.followeeId);
  return event.type === 'PostEdited' || event.type === 'PollEnded' || (hasFollowersToNotify && mayNotifyFollowers(event, user, time));
}

export const notifiesThread = ({ event, groupThreads }: Cause): boolean =>
  groupThreads === true && event.type === 'PostCreated' && event.inReplyTo !== undefined && !isSilent(event);

/** The events of users in these commits. */
export function causesIn(logId: LogId, commits: readonly RecordedCommit[]): Cause[] {
  return commits.flatMap(({ stream, commit, time, events }) => {
    const user = streamOwner(stream);
    return user ? events.map((event, index) => ({ event, user, position: { logId, commit, index }, time })) : [];
  });
}

type StoredRecipient = readonly [recipient: UserId, onlyFollowsThread: boolean];

/** By the index of the cause. */
async function selectStoredRecipients(db: Queryable, causes: readonly Cause[], bound: Bound): Promise<Map<number, StoredRecipient[]>> {
  const asked = causes.flatMap((cause, number) => {
    if (!needsReadModel(cause)) return [];
    return {
      number,
      place: positionParameter(cause.position),
      ...subjectOf(cause),
      after: number === 0 && 'after' in bound ? bound.after : null,
    };
  });
  if (asked.length === 0 || ('among' in bound && bound.among.length === 0)) return new Map();
  const limit = 'limit' in bound ? bound.limit : 'all';
  const isWanted = (user: string) =>
    'among' in bound ? `${user} = any($2::uuid[])` : 'where' in bound ? bound.where(user) : `${user} > coalesce(event.after, '${nilId}')`;
  const rows = await db.query<{ number: number; recipients: StoredRecipient[] }>({
    // Unnamed, because the best plan depends on the bound.
    text: `select number, json_agg(json_build_array(recipient, in_thread)) as recipients from (
      select number, recipient, bool_and(in_thread) as in_thread
      from (select * from json_to_recordset($1) as event (number int, place bigint, author uuid, post uuid, channel uuid, follower uuid, reply uuid, after uuid) order by number) event
      cross join lateral (
        (select chosen.follower as recipient, false as in_thread from ${live}.follow_options chosen
          where followee = event.author and option = 'notify' and chosen.place < event.place and ${isWanted('chosen.follower')} order by 1 limit ${limit})
        union all (select distinct recipient, false from ${live}.post_news news
          where post_id = event.post and news.place = event.place and ${isWanted('recipient')} order by 1 limit ${limit})
        union all (select user_id, false from ${live}.channel_managers manager where channel_id = event.channel and ${isWanted('manager.user_id')}
          and ${hasRequested('event.follower', 'event.channel')} order by 1 limit ${limit})
        union all (select user_id, true from ${live}.followed_threads followed where thread_id = ${threadOf('event.reply')}
          and followed.place < event.place and ${isWanted('followed.user_id')} order by 1 limit ${limit})) found
      group by number, recipient order by number, recipient limit ${limit}) nearest group by number`,
    values: [JSON.stringify(asked), ...('among' in bound ? [plainArray(bound.among)] : [])],
  });
  return new Map(rows.map(({ number, recipients }) => [number, recipients]));
}

function subjectOf(cause: Cause) {
  const { event, user, time } = cause;
  if (event.type === 'UserFollowed') return { channel: event.followeeId, follower: user };
  if (event.type !== 'PostCreated') return 'postId' in event && { post: event.postId };
  return {
    ...(mayNotifyFollowers(event, user, time) && { author: ownerOf(event.details, user) }),
    ...(notifiesThread(cause) && { reply: event.postId }),
  };
}

const nilId = '00000000-0000-0000-0000-000000000000';
