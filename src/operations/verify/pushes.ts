import { userOfStream } from '../../events/ids.ts';
import type { LogId, UserId } from '../../events/ids.ts';
import type { PostId } from '../../network/model/post-id.ts';
import { comparePositions } from '../../events/position.ts';
import type { Position } from '../../events/position.ts';
import type { Findings } from './findings.ts';
import { createFollowsInForce } from './follows-in-force.ts';
import type { Check } from './log-walk.ts';
import type { Subscriber } from './records.ts';

// The live feed promises: an entry is pushed exactly once where the relation (a follow, or authorship) held the whole time, from the entry
// or the subscriber's cursor, whichever is later, to the delivery. It is never pushed where the relation did not hold.
// Where the relation changed in between, both are right.
//
// Nobody writes down when a push was delivered, but it was before `until`. So two cases are judged, and what lies between is not:
// - lost: not pushed, though nothing changed between the entry and `until`;
// - foreign: pushed, though the relation held at no time since the entry.
//
// Of the log it keeps what the subscribers got or should have got, and whom they follow.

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

interface Watched extends Subscriber {
  /** When the subscriber followed whom. */
  readonly follows: Map<UserId, Interval[]>;
  /** Whom the subscriber has muted at any time: their entries may come or not. */
  readonly muted: Set<UserId>;
  /** Entries for which the relation held when they were made, while it listened. */
  readonly candidates: Entry[];
  /** Where its first and last push stand. */
  span?: readonly (Position | undefined)[];
}

/** Compares the pushes of timelines with the log. Notifications are checked in `notified-check.ts`. */
export function createPushesCheck(logId: LogId, subscribers: readonly Subscriber[], findings: Findings): Check {
  const ofTimelines = subscribers.filter(({ timeline }) => timeline !== 'notifications');
  const all = ofTimelines.map((subscriber): Watched => ({ ...subscriber, follows: new Map(), muted: new Set(), candidates: [] }));
  const entries = new Map<PostId, Entry>();
  const relations = createRelations(all);
  const pushed = new Set<PostId>();
  for (const { pushes } of all) for (const id of pushes) pushed.add(id);
  const subscribed = new Set(all.map(({ userId }) => userId));
  const followed = new Set<UserId>();
  const unjudged = new Set<PostId>();
  const followsBegunBy = createFollowsInForce(subscribed, followed);
  /** Who has muted a word at any time: a post may come or not. */
  const filtering = new Set<UserId>();

  function listensAt(subscriber: Watched, position: Position): boolean {
    const { pushes, since, until } = subscriber;
    const isKnown = (id: PostId) => entries.has(id) && !unjudged.has(id);
    subscriber.span ??= [pushes.find(isKnown), pushes.findLast(isKnown)].map((id) => id && entries.get(id)!.position);
    const [from, to] = [since ?? subscriber.span[0], until ?? subscriber.span[1]];
    return from !== undefined && to !== undefined && !isAfter(position, from) && !isAfter(to, position);
  }

  function create(id: PostId, author: UserId, position: Position): void {
    const audience = relations.audienceOf(author).filter((subscriber) => listensAt(subscriber, position));
    if (audience.length === 0 && !pushed.has(id)) return;
    const entry = { id, author, position, deleted: undefined };
    entries.set(id, entry);
    for (const subscriber of audience) subscriber.candidates.push(entry);
  }

  return {
    survey({ stream, commit, events }) {
      const author = userOfStream(stream);
      if (author === undefined) return;
      for (const [index, event] of events.entries()) {
        if (event.type === 'UserFollowed' && subscribed.has(author)) followed.add(event.followeeId);
        if ((event.type !== 'PostCreated' && event.type !== 'PostReposted') || !pushed.has(event.postId)) continue;
        // Whether an answer or a repost shows depends on more than the follow: they are not judged.
        if (event.type === 'PostReposted' || event.inReplyTo) unjudged.add(event.postId);
        else if (!event.history)
          entries.set(event.postId, { id: event.postId, author, position: { logId, commit, index }, deleted: undefined });
      }
    },
    visit(commit) {
      const user = userOfStream(commit.stream);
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
        else if (event.type === 'PostCreated' && !event.inReplyTo && !event.history) create(event.postId, user, position);
        else if ((event.type === 'WordMuted' || event.type === 'FilterSaved') && subscribed.has(user)) filtering.add(user);
        else if (event.type === 'PostDeleted') {
          const entry = entries.get(event.postId);
          if (entry) entry.deleted ??= position;
        }
      }
    },
    finish() {
      for (const subscriber of all) {
        const got = new Set(subscriber.pushes.filter((id) => unjudged.has(id)));
        const judged = {
          ...subscriber,
          pushes: subscriber.pushes.filter((id) => !got.has(id)),
          candidates: subscriber.candidates.filter(({ id }) => !got.has(id)),
        };
        checkPushed(judged, entries, findings);
        if (!filtering.has(subscriber.userId)) checkLost(judged, entries, findings);
        if (subscriber.timeline === 'changes') checkRemoved(judged, entries, findings);
      }
      findings.looked('pushes', { subscribers: all.length, pushes: all.reduce((sum, { pushes }) => sum + pushes.length, 0) });
    },
  };
}

/** Who of the subscribers follows whom, as the log goes on. */
function createRelations(subscribers: readonly Watched[]) {
  const ofUser = new Map<UserId, Watched[]>();
  for (const subscriber of subscribers) ofUser.set(subscriber.userId, [...(ofUser.get(subscriber.userId) ?? []), subscriber]);
  const followers = new Map<UserId, Set<Watched>>();
  return {
    begin(user: UserId, followee: UserId, from: Position): void {
      for (const subscriber of ofUser.get(user) ?? []) {
        if (subscriber.timeline === 'user') continue;
        subscriber.follows.set(followee, [...(subscriber.follows.get(followee) ?? []), { from, to: undefined }]);
        followers.set(followee, (followers.get(followee) ?? new Set()).add(subscriber));
      }
    },
    end(user: UserId, followee: UserId, to: Position): void {
      for (const subscriber of ofUser.get(user) ?? []) {
        const current = subscriber.follows.get(followee)?.at(-1);
        if (current) current.to ??= to;
        followers.get(followee)?.delete(subscriber);
      }
    },
    mute(user: UserId, muted: UserId): void {
      for (const subscriber of ofUser.get(user) ?? []) subscriber.muted.add(muted);
    },
    audienceOf: (author: UserId): Watched[] => [...(ofUser.get(author) ?? []), ...(followers.get(author) ?? [])],
  };
}

type Entries = ReadonlyMap<PostId, Entry>;

/** What a subscriber got: once each, in order, and only what it should see. */
function checkPushed(subscriber: Watched, entries: Entries, findings: Findings): void {
  const { name, pushes, since } = subscriber;
  const seen = new Set<PostId>();
  let before: Entry | undefined;
  for (const id of pushes) {
    const entry = entries.get(id);
    const what = `${name}: post ${id}`;
    if (seen.has(id)) findings.found('pushesDoubled', what);
    else if (entry === undefined) findings.found('pushesForeign', `${what}, which the log does not have`);
    else if (since !== undefined && !isAfter(since, entry.position)) findings.found('pushesForeign', `${what}, from before "since"`);
    else if (!heldSince(subscriber, entry)) findings.found('pushesForeign', `${what} by ${entry.author}, whom it has not followed since`);
    if (before && entry && !seen.has(id) && !isAfter(before.position, entry.position))
      findings.found('pushesUnordered', `${what} after ${before.id}`);
    seen.add(id);
    before = entry ?? before;
  }
}

/** What a subscriber should have got and did not. */
function checkLost(subscriber: Watched, entries: Entries, findings: Findings): void {
  const { name, pushes, since, resetAt } = subscriber;
  const known = pushes.flatMap((id) => entries.get(id)?.position ?? []);
  // Without these records, only what lies between the first and the last push is expected.
  const until = subscriber.until ?? known.at(-1);
  const first = known[0];
  if (until === undefined) return;
  const isExpected = ({ position, deleted }: Entry): boolean => {
    if (resetAt !== undefined && !isAfter(resetAt, position)) return false;
    const hasBegun = since === undefined ? first !== undefined && !isAfter(position, first) : isAfter(since, position);
    return hasBegun && !isAfter(until, position) && (deleted === undefined || isAfter(until, deleted));
  };
  const seen = new Set(pushes);
  for (const entry of subscriber.candidates) {
    if (seen.has(entry.id) || !isExpected(entry) || !heldUntil(subscriber, entry, until)) continue;
    findings.found('pushesLost', `${name}: post ${entry.id} by ${entry.author}`);
  }
}

/** Posts that went after they were pushed, and of which the subscriber was not told. */
function checkRemoved(subscriber: Watched, entries: Entries, findings: Findings): void {
  const { name, pushes, removed, resetAt, until } = subscriber;
  for (const id of pushes) {
    const entry = entries.get(id);
    const deleted = entry?.deleted;
    if (until === undefined || deleted === undefined || isAfter(until, deleted) || removed.has(id)) continue;
    const isExcused = (resetAt !== undefined && !isAfter(resetAt, deleted)) || !heldUntil(subscriber, entry!, until);
    if (!isExcused) findings.found('pushesLost', `${name}: the end of post ${id}`);
  }
}

/** Is `b` after `a`? */
function isAfter(a: Position, b: Position): boolean {
  return comparePositions(b, a) > 0;
}

/** Did the relation hold the whole time from the entry to `until`? */
function heldUntil({ userId, follows, muted }: Watched, { author, position }: Entry, until: Position): boolean {
  if (author === userId) return true;
  if (muted.has(author)) return false;
  const intervals = follows.get(author) ?? [];
  return intervals.some(({ from, to }) => isAfter(from, position) && (to === undefined || isAfter(until, to)));
}

/** Has the relation held at any time since the entry? */
function heldSince({ userId, timeline, follows }: Watched, { author, position }: Entry): boolean {
  if (author === userId) return true;
  if (timeline === 'user') return false;
  return (follows.get(author) ?? []).some(({ to }) => to === undefined || isAfter(position, to));
}
