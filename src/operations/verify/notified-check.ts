import type { EventLog, RecordedCommit } from '../../events/event-log.ts';
import { userIdOf, userOfStream } from '../../events/ids.ts';
import type { Handle } from '../../platform/handle.ts';
import type { UserId } from '../../events/ids.ts';
import { isPublicOrUnlisted } from '../../network/content/posts/details.ts';
import type { PostId } from '../../network/model/post-id.ts';
import { comparePositions, placeOf, placeOfEvent, positionOf } from '../../events/position.ts';
import type { Position } from '../../events/position.ts';
import type { DomainEvent } from '../../events/event-types.ts';
import { entitiesOf } from '../../text/entities.ts';
import type { Findings } from './findings.ts';
import type { Check } from './log-walk.ts';
import type { Subscriber } from './records.ts';

interface Told {
  readonly actor: UserId;
  readonly postId: PostId | null;
  place: string;
}

/**
 * Compares the notifications that subscribers were pushed with the log: each once and in order, and none lost that held the whole time. Where something
 * was undone, or one of the two hid the other for a while, both are right.
 * The survey finds what they were to be told while they listened. Of the rest of the log, only what bears on that is kept.
 */
export function createNotifiedCheck({ id: logId, namespace }: EventLog, subscribers: readonly Subscriber[], findings: Findings): Check {
  const all = subscribers.filter(({ timeline }) => timeline === 'notifications');
  const subscribed = new Map<UserId, Subscriber[]>();
  for (const each of all) subscribed.set(each.userId, [...(subscribed.get(each.userId) ?? []), each]);
  const pushed = new Set(all.flatMap(({ notified }) => notified.map((position) => String(placeOf(position)))));
  const registered = new Map<UserId, number>();
  const toldTo = new Map<UserId, Map<string, Told>>();
  /** Users, posts and pairs of them that would excuse a lost notification, and whether they do. */
  const excuses = new Map<string, boolean>();
  const deleted = new Set<UserId>();
  /** Places of edits and of ends of polls. Whom they tell is not judged. */
  const news = new Set<string>();
  /** Threads that subscribers have left, and who. */
  const left = new Map<PostId | null, Set<UserId>>();
  /** Of the answers in those. */
  const threads = new Map<PostId | null, PostId | null>();
  const threadOf = (post: PostId | null) => threads.get(post) ?? post;
  /** Who has muted a word or kept strangers apart at any time. */
  const filtering = new Set<UserId>();

  /** Subscribers whose account has been private. A repeated follow request may notify them again. */
  const everPrivate = new Set<UserId>();

  /** The subscribers whom an event tells. Who likes, unlikes and likes again is announced once: these have one key. */
  function toldBy(event: DomainEvent, actor: UserId, place: string) {
    const postId = 'postId' in event ? (event.postId as PostId) : null;
    return recipientsOf(event, namespace)
      .filter((recipient) => recipient !== actor && (registered.get(recipient) ?? Infinity) < Number(place))
      .map((recipient) => ({ recipient, postId, key: `${event.type} ${actor} ${postId}` }));
  }

  function survey(event: DomainEvent, actor: UserId, place: string): void {
    if (subscribed.has(actor)) noteOfSubscriber(event, actor, place);
    if ((event.type === 'PostEdited' || event.type === 'PollEnded') && pushed.has(place)) news.add(place);
    if (event.type === 'UserFollowed' && everPrivate.has(event.followeeId) && pushed.has(place)) news.add(place);
    for (const { recipient, postId, key } of toldBy(event, actor, place)) {
      if (!pushed.has(place) && !subscribed.get(recipient)!.some((each) => listensAt(each, positionOf(logId, place)))) continue;
      const told = { actor, postId, place };
      toldTo.get(recipient)!.set(key, told);
      for (const each of excusesOf(told, recipient)) excuses.set(each, false);
    }
  }

  function noteOfSubscriber(event: DomainEvent, user: UserId, place: string): void {
    if (event.type === 'UserRegistered') {
      registered.set(user, Number(place));
      toldTo.set(user, new Map());
    }
    if (event.type === 'ThreadLeft') left.set(event.postId, (left.get(event.postId) ?? new Set<UserId>()).add(user));
    if (event.type === 'AccountLocked') everPrivate.add(user);
    if (event.type === 'AccountDeleted') deleted.add(user);
    if (event.type === 'WordMuted' || event.type === 'FilterSaved' || (event.type === 'PrivacyChosen' && event.choice === 'strangersApart'))
      filtering.add(user);
  }

  function visit(event: DomainEvent, actor: UserId, place: string): void {
    for (const { recipient, key } of toldBy(event, actor, place)) {
      const told = toldTo.get(recipient)!.get(key);
      if (told && Number(place) < Number(told.place)) told.place = place;
    }
    if (event.type === 'PostCreated' && event.inReplyTo) {
      const thread = threadOf(event.inReplyTo.postId);
      if (left.has(thread) || left.has(event.postId)) threads.set(event.postId, thread);
    }
    for (const each of excusedBy(event, actor)) if (excuses.has(each)) excuses.set(each, true);
    if (event.type === 'AccountRestored' && excuses.has(actor)) excuses.set(actor, false);
  }

  function check(subscriber: Subscriber): void {
    const { name, userId, since, notified } = subscriber;
    const told = new Map([...(toldTo.get(userId)?.values() ?? [])].map((each) => [each.place, each]));
    const seen = new Set<string>();
    for (const [index, position] of notified.entries()) {
      const place = placeOf(position).toString();
      const what = `${name}: notification at ${place}`;
      const before = notified[index - 1];
      if (seen.has(place)) findings.found('pushesDoubled', what);
      else if (!told.has(place) && !news.has(place)) findings.found('pushesForeign', `${what}, which the log does not explain`);
      else if (since !== undefined && comparePositions(position, since) <= 0)
        findings.found('pushesForeign', `${what}, from before "since"`);
      else if (before !== undefined && comparePositions(position, before) < 0) findings.found('pushesUnordered', what);
      seen.add(place);
    }
    if (filtering.has(userId) || deleted.has(userId)) return;
    for (const [place, each] of told) {
      if (seen.has(place) || !listensAt(subscriber, positionOf(logId, place))) continue;
      const isExcused = excusesOf(each, userId).some((key) => excuses.get(key)) || left.get(threadOf(each.postId))?.has(userId);
      if (!isExcused) findings.found('pushesLost', `${name}: notification at ${place}`);
    }
  }

  const eachEvent =
    (take: typeof visit) =>
    ({ stream, commit, events }: RecordedCommit) => {
      const user = userOfStream(stream);
      if (user === undefined || all.length === 0) return;
      for (const [index, event] of events.entries()) take(event, user, String(placeOfEvent(commit, index)));
    };

  return {
    survey: eachEvent(survey),
    visit: eachEvent(visit),
    finish() {
      for (const subscriber of all) check(subscriber);
      findings.looked('pushes', { notifications: all.reduce((sum, { notified }) => sum + notified.length, 0) });
    },
  };
}

function listensAt({ since, until, notified }: Subscriber, position: Position): boolean {
  const [from, to] = [since ?? notified[0], until ?? notified.at(-1)];
  return from !== undefined && to !== undefined && comparePositions(position, from) > 0 && comparePositions(position, to) <= 0;
}

function recipientsOf(event: DomainEvent, namespace: string): UserId[] {
  if (event.type === 'UserFollowed') return [event.followeeId];
  if (event.type === 'PostLiked' || event.type === 'PostReposted') return [event.authorId];
  if (event.type !== 'PostCreated' || event.history) return [];
  const mentioned = entitiesOf(event.text).handles.map((handle) => userIdOf(handle as Handle, namespace));
  return [event.inReplyTo?.authorId, event.details?.quote?.authorId, ...(event.details?.to ?? []), ...mentioned].filter(
    (id) => id !== undefined,
  );
}

function excusesOf({ actor, postId }: Told, recipient: UserId): string[] {
  return [actor, `${actor} ${recipient}`, ...(postId === null ? [] : [postId, `${actor} ${postId}`])];
}

function excusedBy(event: DomainEvent, user: UserId): string[] {
  if (event.type === 'PostDeleted' || event.type === 'AnswerHidden') return [event.postId];
  if (event.type === 'AccountSuspended' || event.type === 'AccountDeleted') return [user];
  if (event.type === 'PostEdited' || event.type === 'PostUnliked' || event.type === 'RepostUndone') return [`${user} ${event.postId}`];
  // Of a closed answer they are told only while they follow its author.
  if (event.type === 'PostCreated' && (event.details?.to ?? event.details?.quote) && !isPublicOrUnlisted(event.details))
    return [`${user} ${event.postId}`];
  if (event.type === 'UserUnfollowed') return [`${user} ${event.followeeId}`];
  if (event.type === 'FollowerRemoved') return [`${event.followerId} ${user}`];
  if (event.type === 'UserMuted') return [`${event.mutedId} ${user}`];
  return event.type === 'UserBlocked' ? [`${event.blockedId} ${user}`, `${user} ${event.blockedId}`] : [];
}
