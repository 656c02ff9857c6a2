import { streamOwner, type LogId, type UserId } from '../../events/ids.ts';
import type { PostId } from '../../network/model/values/post-id.ts';
import { comparePositions, type Position } from '../../events/position.ts';
import type { Findings } from './findings.ts';
import { createFollowTracker } from './follow-tracker.ts';
import type { Check } from './log-walk.ts';
import type { Subscriber } from './records.ts';

// A timeline subscription delivers an entry exactly once if the subscriber wrote it or followed its author continuously until delivery,
// counting from the entry or the subscriber's cursor, whichever is later. It never delivers an entry without such a relationship. If the
// relationship changed in between, delivery is optional.
//
// The position of a delivery is not recorded, but it precedes `until`. So only two cases are faults:
// - lost: not delivered, although nothing changed between the entry and `until`;
// - foreign: delivered, although the relationship never held after the entry.
//
// The check retains only the subscribers' follows and the entries that they received or should have received.

interface Entry {
  readonly id: PostId;
  readonly author: UserId;
  readonly position: Position;
  deleted: Position | undefined;
}

interface Interval {
  readonly from: Position;
  to: Position | undefined;
}

interface TrackedSubscriber extends Subscriber {
  /** The intervals during which the subscriber followed each user. */
  readonly follows: Map<UserId, Interval[]>;
  /** Users that the subscriber has ever muted. Their entries are optional. */
  readonly muted: Set<UserId>;
  /** Entries created during the subscription by the subscriber or a followee. */
  readonly candidates: Entry[];
  /** The positions of the first and last delivered entries. */
  span?: readonly (Position | undefined)[];
}

/** Checks timeline subscription events against the log. Notifications are checked in `notifications-check.ts`. */
export function createSubscriptionsCheck(logId: LogId, subscribers: readonly Subscriber[], findings: Findings): Check {
  const timelineSubscribers = subscribers.filter(({ timeline }) => timeline !== 'notifications');
  const all = timelineSubscribers.map((subscriber): TrackedSubscriber => ({
    ...subscriber,
    follows: new Map(),
    muted: new Set(),
    candidates: [],
  }));
  const entries = new Map<PostId, Entry>();
  const relations = createRelations(all);
  const delivered = new Set<PostId>();
  for (const { pushes } of all) for (const id of pushes) delivered.add(id);
  const subscribed = new Set(all.map(({ userId }) => userId));
  const followed = new Set<UserId>();
  const unchecked = new Set<PostId>();
  const followsBegunBy = createFollowTracker(subscribed, followed);
  /** Subscribers who have ever used muted words or filters. Any post is optional for them. */
  const filtering = new Set<UserId>();

  function isSubscribedAt(subscriber: TrackedSubscriber, position: Position): boolean {
    const { pushes, since, until } = subscriber;
    const isKnown = (id: PostId) => entries.has(id) && !unchecked.has(id);
    subscriber.span ??= [pushes.find(isKnown), pushes.findLast(isKnown)].map((id) => id && entries.get(id)!.position);
    const [from, to] = [since ?? subscriber.span[0], until ?? subscriber.span[1]];
    return from !== undefined && to !== undefined && !precedes(position, from) && !precedes(to, position);
  }

  function create(id: PostId, author: UserId, position: Position): void {
    const audience = relations.audienceOf(author).filter((subscriber) => isSubscribedAt(subscriber, position));
    if (audience.length === 0 && !delivered.has(id)) return;
    const entry = { id, author, position, deleted: undefined };
    entries.set(id, entry);
    for (const subscriber of audience) subscriber.candidates.push(entry);
  }

  return {
    survey({ stream, commit, events }) {
      const author = streamOwner(stream);
      if (author === undefined) return;
      for (const [index, event] of events.entries()) {
        if (event.type === 'UserFollowed' && subscribed.has(author)) followed.add(event.followeeId);
        if ((event.type !== 'PostCreated' && event.type !== 'PostReposted') || !delivered.has(event.postId)) continue;
        // Replies, reposts and posts in channels are not checked, because their visibility depends on more than the follow.
        if (event.type === 'PostReposted' || event.inReplyTo || event.details?.channel) unchecked.add(event.postId);
        else if (!event.history)
          entries.set(event.postId, { id: event.postId, author, position: { logId, commit, index }, deleted: undefined });
      }
    },
    visit(commit) {
      const user = streamOwner(commit.stream);
      if (user === undefined) return;
      for (const [index, event] of commit.events.entries()) {
        const position = { logId, commit: commit.commit, index };
        for (const [follower, followee] of followsBegunBy(event, user)) relations.begin(follower, followee, position);
        if (event.type === 'FollowerRemoved') relations.end(event.followerId, user, position);
        else if (event.type === 'UserUnfollowed') relations.end(user, event.followeeId, position);
        else if (event.type === 'UserBlocked') {
          relations.end(user, event.blockedId, position);
          relations.end(event.blockedId, user, position);
        } else if (event.type === 'UserMuted') relations.mute(user, event.mutedId);
        else if (event.type === 'PostCreated' && !event.inReplyTo && !event.history && !event.details?.channel)
          create(event.postId, user, position);
        else if ((event.type === 'WordMuted' || event.type === 'FilterSaved') && subscribed.has(user)) filtering.add(user);
        else if (event.type === 'PostDeleted') {
          const entry = entries.get(event.postId);
          if (entry) entry.deleted ??= position;
        }
      }
    },
    finish() {
      for (const subscriber of all) {
        const skipped = new Set(subscriber.pushes.filter((id) => unchecked.has(id)));
        const checked = {
          ...subscriber,
          pushes: subscriber.pushes.filter((id) => !skipped.has(id)),
          candidates: subscriber.candidates.filter(({ id }) => !skipped.has(id)),
        };
        checkDelivered(checked, entries, findings);
        if (!filtering.has(subscriber.userId)) checkLost(checked, entries, findings);
        if (subscriber.timeline === 'changes') checkRemoved(checked, entries, findings);
      }
      findings.markChecked('pushes', { subscribers: all.length, pushes: all.reduce((sum, { pushes }) => sum + pushes.length, 0) });
    },
  };
}

/** Tracks the subscribers' follows and mutes while the log is read. */
function createRelations(subscribers: readonly TrackedSubscriber[]) {
  const byUser = new Map<UserId, TrackedSubscriber[]>();
  for (const subscriber of subscribers) byUser.set(subscriber.userId, [...(byUser.get(subscriber.userId) ?? []), subscriber]);
  const followers = new Map<UserId, Set<TrackedSubscriber>>();
  return {
    begin(user: UserId, followee: UserId, from: Position): void {
      for (const subscriber of byUser.get(user) ?? []) {
        if (subscriber.timeline === 'user') continue;
        subscriber.follows.set(followee, [...(subscriber.follows.get(followee) ?? []), { from, to: undefined }]);
        followers.set(followee, (followers.get(followee) ?? new Set()).add(subscriber));
      }
    },
    end(user: UserId, followee: UserId, to: Position): void {
      for (const subscriber of byUser.get(user) ?? []) {
        const current = subscriber.follows.get(followee)?.at(-1);
        if (current) current.to ??= to;
        followers.get(followee)?.delete(subscriber);
      }
    },
    mute(user: UserId, muted: UserId): void {
      for (const subscriber of byUser.get(user) ?? []) subscriber.muted.add(muted);
    },
    audienceOf: (author: UserId): TrackedSubscriber[] => [...(byUser.get(author) ?? []), ...(followers.get(author) ?? [])],
  };
}

type Entries = ReadonlyMap<PostId, Entry>;

/** Checks that delivered entries are unique, in order and visible to the subscriber. */
function checkDelivered(subscriber: TrackedSubscriber, entries: Entries, findings: Findings): void {
  const { name, pushes, since } = subscriber;
  const seen = new Set<PostId>();
  let before: Entry | undefined;
  for (const id of pushes) {
    const entry = entries.get(id);
    const description = `${name}: post ${id}`;
    if (seen.has(id)) findings.addFault('pushesDoubled', description);
    else if (entry === undefined) findings.addFault('pushesForeign', `${description}, which is not in the log`);
    else if (since !== undefined && !precedes(since, entry.position))
      findings.addFault('pushesForeign', `${description}, from before "since"`);
    else if (!followedAnyTimeSince(subscriber, entry))
      findings.addFault('pushesForeign', `${description} by ${entry.author}, whom the subscriber has not followed since`);
    if (before && entry && !seen.has(id) && !precedes(before.position, entry.position))
      findings.addFault('pushesUnordered', `${description} after ${before.id}`);
    seen.add(id);
    before = entry ?? before;
  }
}

/** Finds entries that should have been delivered but were not. */
function checkLost(subscriber: TrackedSubscriber, entries: Entries, findings: Findings): void {
  const { name, pushes, since, resetAt } = subscriber;
  const known = pushes.flatMap((id) => entries.get(id)?.position ?? []);
  // Without `since` and `until`, only entries between the first and last delivery are expected.
  const until = subscriber.until ?? known.at(-1);
  const first = known[0];
  if (until === undefined) return;
  const isExpected = ({ position, deleted }: Entry): boolean => {
    if (resetAt !== undefined && !precedes(resetAt, position)) return false;
    const hasBegun = since === undefined ? first !== undefined && !precedes(position, first) : precedes(since, position);
    return hasBegun && !precedes(until, position) && (deleted === undefined || precedes(until, deleted));
  };
  const seen = new Set(pushes);
  for (const entry of subscriber.candidates) {
    if (seen.has(entry.id) || !isExpected(entry) || !followedUntil(subscriber, entry, until)) continue;
    findings.addFault('pushesLost', `${name}: post ${entry.id} by ${entry.author}`);
  }
}

/** Finds delivered posts whose deletion was not delivered. */
function checkRemoved(subscriber: TrackedSubscriber, entries: Entries, findings: Findings): void {
  const { name, pushes, removed, resetAt, until } = subscriber;
  for (const id of pushes) {
    const entry = entries.get(id);
    const deleted = entry?.deleted;
    if (until === undefined || deleted === undefined || precedes(until, deleted) || removed.has(id)) continue;
    const isOptional = (resetAt !== undefined && !precedes(resetAt, deleted)) || !followedUntil(subscriber, entry!, until);
    if (!isOptional) findings.addFault('pushesLost', `${name}: the deletion of post ${id}`);
  }
}

function precedes(a: Position, b: Position): boolean {
  return comparePositions(b, a) > 0;
}

/** Returns whether the relationship held continuously from the entry to `until`. */
function followedUntil({ userId, follows, muted }: TrackedSubscriber, { author, position }: Entry, until: Position): boolean {
  if (author === userId) return true;
  if (muted.has(author)) return false;
  const intervals = follows.get(author) ?? [];
  return intervals.some(({ from, to }) => precedes(from, position) && (to === undefined || precedes(until, to)));
}

/** Returns whether the relationship held at any time since the entry. */
function followedAnyTimeSince({ userId, timeline, follows }: TrackedSubscriber, { author, position }: Entry): boolean {
  if (author === userId) return true;
  if (timeline === 'user') return false;
  return (follows.get(author) ?? []).some(({ to }) => to === undefined || precedes(position, to));
}
