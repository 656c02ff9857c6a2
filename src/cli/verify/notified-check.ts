import type { EventLog } from '../../events/event-log.ts';
import { userIdOf, userOfStream } from '../../events/ids.ts';
import type { Handle, UserId } from '../../events/ids.ts';
import { isOpen } from '../../network/posts/events.ts';
import type { PostId } from '../../network/posts/events.ts';
import { comparePositions, placeOf, placeOfEvent, positionOf } from '../../events/position.ts';
import type { DomainEvent } from '../../events/event-types.ts';
import { entitiesOf } from '../../words/entities.ts';
import type { Findings } from './findings.ts';
import type { PushesCheck } from './pushes.ts';
import type { Subscriber } from './records.ts';

interface Told {
  readonly actor: UserId;
  readonly postId: PostId | null;
  readonly place: string;
}

/**
 * Compares the notifications that subscribers were pushed with the log: each once and in order, and none lost that held the whole time. Where something
 * was undone, or one of the two hid the other for a while, both are right.
 */
export function createNotifiedCheck(
  { id: logId, namespace }: EventLog,
  subscribers: readonly Subscriber[],
  findings: Findings,
): PushesCheck {
  const all = subscribers.filter(({ timeline }) => timeline === 'notifications');
  const subscribed = new Set(all.map(({ userId }) => userId));
  /** Of subscribers, from their registration on. */
  const toldTo = new Map<UserId, Map<string, Told>>();
  const gone = new Set<UserId | PostId | null>();
  const deleted = new Set<UserId>();
  /** Places of edits and of ends of polls. Whom they tell is not judged. */
  const news = new Set<string>();
  const unsure = new Set<string>();
  const threads = new Map<PostId | null, PostId | null>();
  const threadOf = (post: PostId | null) => threads.get(post) ?? post;
  /** Who has muted a word or kept strangers apart at any time. */
  const filtering = new Set<UserId>();

  function note(event: DomainEvent, actor: UserId, place: string): void {
    const tell = (recipient: UserId, postId: PostId | null) => {
      const [told, key] = [toldTo.get(recipient), `${event.type} ${actor} ${postId}`];
      // Who likes, unlikes and likes again is announced once.
      if (recipient !== actor && !told?.has(key)) told?.set(key, { actor, postId, place });
    };
    if (event.type === 'UserRegistered' && subscribed.has(actor)) toldTo.set(actor, new Map());
    if (event.type === 'PostEdited' || event.type === 'PollEnded') news.add(place);
    if (event.type === 'UserFollowed') tell(event.followeeId, null);
    if (event.type === 'PostLiked' || event.type === 'PostReposted') tell(event.authorId, event.postId);
    if (event.type === 'PostCreated') {
      if (event.inReplyTo) tell(event.inReplyTo.authorId, event.postId);
      if (event.details?.quote) tell(event.details.quote.authorId, event.postId);
      for (const other of event.details?.to ?? []) tell(other, event.postId);
      // Of a closed answer they are told only while they follow its author.
      if ((event.details?.to ?? event.details?.quote) && !isOpen(event.details)) unsure.add(`${actor} ${event.postId}`);
      if (event.inReplyTo) threads.set(event.postId, threadOf(event.inReplyTo.postId));
      for (const handle of entitiesOf(event.text).handles) tell(userIdOf(handle as Handle, namespace), event.postId);
    }
  }

  function excuse(event: DomainEvent, user: UserId): void {
    if (event.type === 'PostDeleted') gone.add(event.postId);
    if (event.type === 'AnswerHidden') gone.add(event.postId);
    if (event.type === 'ThreadLeft') unsure.add(`${user} left ${event.postId}`);
    if (event.type === 'AccountSuspended' || event.type === 'AccountDeleted') gone.add(user);
    if (event.type === 'AccountRestored') gone.delete(user);
    if (event.type === 'AccountDeleted') deleted.add(user);
    if (event.type === 'PostEdited' || event.type === 'PostUnliked' || event.type === 'RepostUndone') unsure.add(`${user} ${event.postId}`);
    if (event.type === 'UserUnfollowed') unsure.add(`${user} ${event.followeeId}`);
    if (event.type === 'FollowerRemoved') unsure.add(`${event.followerId} ${user}`);
    if (event.type === 'UserMuted') unsure.add(`${event.mutedId} ${user}`);
    if (event.type === 'WordMuted' || (event.type === 'PrivacyChosen' && event.choice === 'strangersApart')) filtering.add(user);
    if (event.type === 'UserBlocked') unsure.add(`${event.blockedId} ${user}`).add(`${user} ${event.blockedId}`);
  }

  function check({ name, userId, since, until, notified }: Subscriber): void {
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
    const [from, to] = [since ?? notified[0], until ?? notified.at(-1)];
    if (from === undefined || to === undefined || filtering.has(userId)) return;
    for (const [place, each] of told) {
      const position = positionOf(logId, place);
      const isExpected = comparePositions(position, from) > 0 && comparePositions(position, to) <= 0;
      const isGone = gone.has(each.actor) || gone.has(each.postId) || deleted.has(userId);
      const isUnsure =
        unsure.has(`${each.actor} ${userId}`) ||
        unsure.has(`${each.actor} ${each.postId}`) ||
        unsure.has(`${userId} left ${threadOf(each.postId)}`);
      if (isExpected && !isGone && !isUnsure && !seen.has(place)) findings.found('pushesLost', `${name}: notification at ${place}`);
    }
  }

  return {
    visit({ stream, commit, events }) {
      const user = userOfStream(stream);
      if (user === undefined) return;
      for (const [index, event] of events.entries()) {
        note(event, user, String(placeOfEvent(commit, index)));
        excuse(event, user);
      }
    },
    finish() {
      for (const subscriber of all) check(subscriber);
      findings.looked('pushes', { notifications: all.reduce((sum, { notified }) => sum + notified.length, 0) });
    },
  };
}
