import type { EventLog, RecordedCommit } from '../../events/event-log.ts';
import { userIdOf, streamOwner, type UserId } from '../../events/ids.ts';
import { isPublicOrUnlisted, mentionedKeys, isSilent } from '../../network/content/posts/details.ts';
import type { PostId } from '../../network/model/values/post-id.ts';
import { comparePositions, packPosition, packEventPosition, unpackPosition, type Position } from '../../events/position.ts';
import type { DomainEvent } from '../../events/event-types.ts';
import type { Findings } from './findings.ts';
import type { Check } from './log-walk.ts';
import type { Subscriber } from './records.ts';

interface Notification {
  readonly actor: UserId;
  readonly postId: PostId | null;
  place: string;
}

/**
 * Checks the notifications that subscribers received against the log: each must arrive once and in order, and none may be lost. A
 * notification is optional if its cause was undone, or if one user muted or blocked the other at some point. The first pass finds the
 * expected notifications, so that the second retains only the events that affect them.
 */
export function createNotificationsCheck(
  { id: logId, namespace }: EventLog,
  subscribers: readonly Subscriber[],
  findings: Findings,
): Check {
  const all = subscribers.filter(({ timeline }) => timeline === 'notifications');
  const subscribed = new Map<UserId, Subscriber[]>();
  for (const each of all) subscribed.set(each.userId, [...(subscribed.get(each.userId) ?? []), each]);
  const delivered = new Set(all.flatMap(({ notified }) => notified.map((position) => String(packPosition(position)))));
  const registered = new Map<UserId, number>();
  const expectedByUser = new Map<UserId, Map<string, Notification>>();
  /** Keys are users, posts, or pairs of them. The value becomes true if an event makes the related notifications optional. */
  const exemptions = new Map<string, boolean>();
  const deleted = new Set<UserId>();
  /** The positions of edits, poll endings, posts of `notifyingAuthors` and repeated follow requests, whose recipients are not checked. */
  const unchecked = new Set<string>();
  /** The users about whose new posts a subscriber has ever asked to be notified. */
  const notifyingAuthors = new Set<UserId>();
  /** Maps each thread to the subscribers who left it. */
  const left = new Map<PostId | null, Set<UserId>>();
  /** Maps the replies in those threads to their thread. */
  const threads = new Map<PostId | null, PostId | null>();
  const threadOf = (post: PostId | null) => threads.get(post) ?? post;
  /** Subscribers who have ever used muted words, filters or filtered notifications. */
  const filtering = new Set<UserId>();

  /** Subscribers whose account has been private. A repeated follow request may notify them again. */
  const everPrivate = new Set<UserId>();

  /** Returns the notifications that an event causes. Liking, unliking and liking again notifies only once, so those events share a key. */
  function notificationsFor(event: DomainEvent, actor: UserId, place: string) {
    const postId = 'postId' in event ? (event.postId as PostId) : null;
    return recipientsOf(event, namespace)
      .filter((recipient) => recipient !== actor && (registered.get(recipient) ?? Infinity) < Number(place))
      .map((recipient) => ({ recipient, postId, key: `${event.type} ${actor} ${postId}` }));
  }

  function survey(event: DomainEvent, actor: UserId, place: string): void {
    if (subscribed.has(actor)) trackSubscriber(event, actor, place);
    if ((event.type === 'PostEdited' || event.type === 'PollEnded') && delivered.has(place)) unchecked.add(place);
    if (event.type === 'PostCreated' && (notifyingAuthors.has(actor) || event.details?.channel) && delivered.has(place))
      unchecked.add(place);
    if (event.type === 'UserFollowed' && everPrivate.has(event.followeeId) && delivered.has(place)) unchecked.add(place);
    for (const { recipient, postId, key } of notificationsFor(event, actor, place)) {
      if (!delivered.has(place) && !subscribed.get(recipient)!.some((each) => isSubscribedAt(each, unpackPosition(logId, place)))) continue;
      const expected = { actor, postId, place };
      expectedByUser.get(recipient)!.set(key, expected);
      for (const each of exemptionKeysOf(expected, recipient)) exemptions.set(each, false);
    }
  }

  function trackSubscriber(event: DomainEvent, user: UserId, place: string): void {
    if (event.type === 'UserRegistered') {
      registered.set(user, Number(place));
      expectedByUser.set(user, new Map());
    }
    if (event.type === 'ThreadLeft') left.set(event.postId, (left.get(event.postId) ?? new Set<UserId>()).add(user));
    if (event.type === 'FollowOptionChosen' && event.option === 'notify') notifyingAuthors.add(event.followeeId);
    if (event.type === 'AccountLocked') everPrivate.add(user);
    if (event.type === 'AccountDeleted') deleted.add(user);
    if (event.type === 'WordMuted' || event.type === 'FilterSaved' || (event.type === 'PrivacyChosen' && event.choice === 'strangersApart'))
      filtering.add(user);
  }

  function visit(event: DomainEvent, actor: UserId, place: string): void {
    for (const { recipient, key } of notificationsFor(event, actor, place)) {
      const expected = expectedByUser.get(recipient)!.get(key);
      if (expected && Number(place) < Number(expected.place)) expected.place = place;
    }
    if (event.type === 'PostCreated' && event.inReplyTo) {
      const thread = threadOf(event.inReplyTo.postId);
      if (left.has(thread) || left.has(event.postId)) threads.set(event.postId, thread);
    }
    for (const each of exemptedBy(event, actor)) if (exemptions.has(each)) exemptions.set(each, true);
    if (event.type === 'AccountRestored' && exemptions.has(actor)) exemptions.set(actor, false);
  }

  function check(subscriber: Subscriber): void {
    const { name, userId, since, notified } = subscriber;
    const expected = new Map([...(expectedByUser.get(userId)?.values() ?? [])].map((each) => [each.place, each]));
    const seen = new Set<string>();
    for (const [index, position] of notified.entries()) {
      const place = packPosition(position).toString();
      const description = `${name}: notification at ${place}`;
      const before = notified[index - 1];
      if (seen.has(place)) findings.addFault('pushesDoubled', description);
      else if (!expected.has(place) && !unchecked.has(place))
        findings.addFault('pushesForeign', `${description}, which matches no event in the log`);
      else if (since !== undefined && comparePositions(position, since) <= 0)
        findings.addFault('pushesForeign', `${description}, from before "since"`);
      else if (before !== undefined && comparePositions(position, before) < 0) findings.addFault('pushesUnordered', description);
      seen.add(place);
    }
    if (filtering.has(userId) || deleted.has(userId)) return;
    for (const [place, each] of expected) {
      if (seen.has(place) || !isSubscribedAt(subscriber, unpackPosition(logId, place))) continue;
      const isOptional = exemptionKeysOf(each, userId).some((key) => exemptions.get(key)) || left.get(threadOf(each.postId))?.has(userId);
      if (!isOptional) findings.addFault('pushesLost', `${name}: notification at ${place}`);
    }
  }

  const eachEvent =
    (take: typeof visit) =>
    ({ stream, commit, events }: RecordedCommit) => {
      const user = streamOwner(stream);
      if (user === undefined || all.length === 0) return;
      for (const [index, event] of events.entries()) take(event, user, String(packEventPosition(commit, index)));
    };

  return {
    survey: eachEvent(survey),
    visit: eachEvent(visit),
    finish() {
      for (const subscriber of all) check(subscriber);
      findings.markChecked('pushes', { notifications: all.reduce((sum, { notified }) => sum + notified.length, 0) });
    },
  };
}

function isSubscribedAt({ since, until, notified }: Subscriber, position: Position): boolean {
  const [from, to] = [since ?? notified[0], until ?? notified.at(-1)];
  return from !== undefined && to !== undefined && comparePositions(position, from) > 0 && comparePositions(position, to) <= 0;
}

function recipientsOf(event: DomainEvent, namespace: string): UserId[] {
  if ('originalTime' in event) return [];
  if (event.type === 'UserFollowed') return [event.followeeId];
  if (event.type === 'PostLiked' || event.type === 'PostReposted') return [event.authorId];
  if (event.type !== 'PostCreated' || isSilent(event)) return [];
  const mentioned = mentionedKeys(event).map((key) => userIdOf(key, namespace));
  return [event.inReplyTo?.authorId, event.details?.quote?.authorId, ...(event.details?.to ?? []), ...mentioned].filter(
    (id) => id !== undefined,
  );
}

function exemptionKeysOf({ actor, postId }: Notification, recipient: UserId): string[] {
  return [actor, `${actor} ${recipient}`, ...(postId === null ? [] : [postId, `${actor} ${postId}`])];
}

function exemptedBy(event: DomainEvent, user: UserId): string[] {
  if (event.type === 'PostDeleted' || event.type === 'PostNarrowed' || event.type === 'AnswerHidden') return [event.postId];
  if (event.type === 'AccountSuspended' || event.type === 'AccountDeleted') return [user];
  if (event.type === 'PostEdited' || event.type === 'PostUnliked' || event.type === 'RepostUndone') return [`${user} ${event.postId}`];
  // Users are notified about a followers-only reply only while they follow its author, and in a channel only while they can read it.
  if (event.type === 'PostCreated' && event.details?.channel) return [event.postId];
  if (event.type === 'PostCreated' && (event.details?.to ?? event.details?.quote) && !isPublicOrUnlisted(event.details))
    return [`${user} ${event.postId}`];
  if (event.type === 'UserUnfollowed') return [`${user} ${event.followeeId}`];
  if (event.type === 'FollowerRemoved') return [`${event.followerId} ${user}`];
  if (event.type === 'UserMuted') return [`${event.mutedId} ${user}`];
  return event.type === 'UserBlocked' ? [`${event.blockedId} ${user}`, `${user} ${event.blockedId}`] : [];
}
