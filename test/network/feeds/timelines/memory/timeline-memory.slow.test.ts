import { expect, onTestFinished, test, vi } from 'vitest';
import type { DomainEvent } from '../../../../../src/events/event-types.ts';
import type { Handle } from '../../../../../src/platform/handle.ts';
import type { LogId, UserId } from '../../../../../src/events/ids.ts';
import { part } from '../../../../../src/platform/collections/large-collections.ts';
import { defaultTimelineMemoryMb } from '../../../../../src/platform/machine-memory.ts';
import { MutedWords } from '../../../../../src/network/graph/filters/muted-words.ts';
import type { PostId } from '../../../../../src/network/model/values/post-id.ts';
import { SlidingWindowCounters } from '../../../../../src/network/instance/rate-limits/sliding-window.ts';
import { Entry } from '../../../../../src/network/feeds/timelines/entry.ts';
import { toNewPostRow } from '../../../../../src/network/content/posts/new-row.ts';
import { recentNumbers } from '../../../../../src/network/feeds/timelines/memory/user-numbers.ts';
import { unpackedCache } from '../../../../../src/network/feeds/timelines/memory/entry-store.ts';
import { NumberSets } from '../../../../../src/network/feeds/timelines/memory/number-sets.ts';
import { entriesPerOwnerMax } from '../../../../../src/network/feeds/timelines/memory/entry-lists.ts';
import { TimelineIndex } from '../../../../../src/network/feeds/timelines/memory/timeline-index.ts';
import { homePage } from '../../../../../src/network/feeds/timelines/memory/pages.ts';
import { seededRandom } from '../../../../../src/platform/random.ts';
import { createManualClock } from '../../../../support/manual-clock.ts';
import { sized } from '../../../../support/soak.ts';
import { systemClock } from '../../../../../src/platform/clock.ts';

const idOf = (user: number) => `${(Math.imul(user, 0x9e3779b1) >>> 0).toString(16).padStart(8, '0')}-0000-4000-8000-000000000000` as UserId;
const postIdOf = (post: number) => `post ${post}` as PostId;
const at = (commit: number) => ({ logId: 'log' as LogId, commit, index: 0 });

function createIndex() {
  const index = new TimelineIndex(null, undefined);
  const profile = {
    handle: 'ada' as Handle,
    name: 'Ada Lovelace',
    bio: '',
    createdAt: 0,
    postCount: 0,
    followerCount: 0,
    followingCount: 0,
  };
  return {
    index,
    apply: (user: number, event: DomainEvent) => index.apply(event, idOf(user), at(0)),
    post(this: void, user: number, commit: number, end?: 'oldest') {
      const event = { type: 'PostCreated', postId: postIdOf(commit), text: 'x'.repeat(90) } as const;
      index.add(new Entry(index.withSharedAuthor(toNewPostRow(event, { id: idOf(user), ...profile }, at(commit), 0)), null, []), end);
    },
  };
}

test('with 100 MB per 100,000 users, over 99% of first pages come from memory even though many posts are evicted', () => {
  const users = sized(10_000, { soak: 100_000 });
  const [posts, bytesMax] = [3.3 * users, (100 * 2 ** 20 * users) / 100_000];
  const { index, apply, post } = createIndex();
  const { float } = seededRandom(3);
  const draw = (skew: number) => Math.floor(users * float() ** skew);
  for (let user = 0; user < users; user += 1)
    for (let follow = 0; follow < 15; follow += 1) apply(user, { type: 'UserFollowed', followeeId: idOf(draw(3)) });
  for (let commit = 1; commit <= posts; commit += 1) {
    post(draw(4), commit);
    index.shrinkTo(bytesMax);
  }
  const pages = Array.from({ length: 3_000 }, () => homePage(index, idOf(draw(1)), {}, { count: 20 }));
  expect(index.entries.count).toBeLessThan(0.8 * posts);
  expect(pages.filter(Boolean).length / pages.length).toBeGreaterThan(0.99);
});

test('evicts the oldest entries first, and frees an author with their last entry', () => {
  const { index, apply, post } = createIndex();
  for (let commit = 700; commit > 0; commit -= 1) post(commit % 7, commit, 'oldest');
  for (let commit = 701; commit <= 1_400; commit += 1) post(commit % 5, commit);
  for (let commit = 2; commit <= 1_400; commit += 2) apply(0, { type: 'PostDeleted', postId: postIdOf(commit) });
  for (let commit = 1; commit < 1_400; commit += 2) {
    expect(index.entries.find(postIdOf(commit))?.position).toEqual(at(commit));
    index.shrinkTo(index.bytes - 1);
    expect(index.entries.find(postIdOf(commit))).toBeUndefined();
  }
  expect([index.author(idOf(1)), index.bytes]).toEqual([undefined, index.relations.bytes]);
});

test('the memory limit for posts is independent of the size of the follow graph', () => {
  const entryCounts = [0, 20_000].map((follows) => {
    const { index, apply, post } = createIndex();
    for (let user = 1; user <= follows; user += 1) apply(user, { type: 'UserFollowed', followeeId: idOf(0) });
    for (let commit = 1; commit <= 900; commit += 1) post(0, commit);
    index.shrinkTo(index.memoryLimit(2 ** 30, 150_000));
    return index.entries.count;
  });
  for (const count of entryCounts) expect(count > 100 && count < 500, `${count} posts`).toBe(true);
});

test('NumberSets matches plain sets after random operations', () => {
  const { float } = seededRandom(1);
  const sets = new NumberSets();
  const plain = [70_000, 0, 0, 0, 1, 3, 4, 65_000, 7, 100, 0, 0].map((size, user) => {
    const items = Array.from({ length: size }, (_, item) => item);
    if (size > 0) sets.create(user, size).set(items.map((item) => item + 500));
    return new Set(sets.of(user));
  });
  for (let step = 0; step < 10_000; step += 1) {
    const [user, item] = [Math.floor(plain.length * float() ** 2), Math.floor(1_000 * float() ** 2)];
    if (plain[user]!.delete(item)) sets.delete(user, item);
    else {
      sets.append(user, item);
      plain[user]!.add(item);
    }
  }
  for (const [user, items] of plain.entries()) expect(sets.of(user).toSorted().join()).toBe(Int32Array.from(items).toSorted().join());
  expect(sets.count).toBe(plain.reduce((sum, { size }) => sum + size, 0));
});

test('a gateway can hold more users than fit in one Map or Set', () => {
  const { keysMax } = part;
  const sizesMax = [unpackedCache.sizeMax, recentNumbers.sizeMax] as const;
  onTestFinished(() => void ([part.keysMax, unpackedCache.sizeMax, recentNumbers.sizeMax] = [keysMax, ...sizesMax]));
  [part.keysMax, unpackedCache.sizeMax, recentNumbers.sizeMax] = [10, 10, 10];
  const users = Array.from({ length: 50 }, (_, user) => user + 1);
  const { index, apply, largest } = watchCollections(() => populate(users));
  expect(largest).toBe(10);
  expect(homePage(index, idOf(49), {}, { count: 5 })?.entries.map(({ postId }) => postId)).toEqual([50, 49].map(postIdOf));
  expect(users.every((user) => index.relations.isInactive(idOf(100 + user)))).toBe(true);
  apply(1, { type: 'UserUnblocked', blockedId: idOf(0) });
  apply(50, { type: 'UserBlocked', blockedId: idOf(0) });
  expect(index.relations.relationsOf(idOf(0)).blockedBy).toEqual(users.slice(1).map(idOf));
});

test.each([
  ['a small machine', 1, 2_048, undefined, 1_024, 256],
  ['no container', 1, 8_192, 0, 4_096, 1_024],
  ['a container', 1, 65_536, 1_024, 4_096, 128],
  ['a small heap', 1, 65_536, 2 ** 44, 600, 200],
  ['three heaps', 3, 65_536, 0, 4_096, 4_096],
])('the default memory limit adapts to %s', (_, gateways, total, constrained, heap, expected) => {
  const machine = { total: total * 2 ** 20, constrained: constrained && constrained * 2 ** 20, heap: heap * 2 ** 20 };
  expect(defaultTimelineMemoryMb(gateways, machine)).toBe(expected);
});

function populate(users: readonly number[]) {
  const { index, apply, post } = createIndex();
  const mutedWords = new MutedWords({ query: () => Promise.resolve([]) }, systemClock);
  const counters = new SlidingWindowCounters(createManualClock());
  for (const user of users) {
    post(user, user);
    apply(user, { type: 'UserFollowed', followeeId: idOf(user + 1) });
    apply(user, { type: 'UserBlocked', blockedId: idOf(0) });
    apply(user, { type: 'UserMuted', mutedId: idOf(0) });
    apply(user, { type: 'TagFollowed', tag: 'birds' });
    apply(100 + user, { type: 'AccountLimited' });
    apply(100 + user, { type: 'AccountDeleted' });
    mutedWords.apply([{ user: idOf(user), event: { type: 'WordMuted', word: 'cats', until: null } }], at(user));
    counters.add(idOf(user), 1);
    index.addChannelAuthor(idOf(user));
  }
  return { index, apply };
}

/** Returns the result of `work`, and the size of the largest Map or Set that it created. */
function watchCollections<Given>(work: () => Given): Given & { readonly largest: number } {
  const created: { readonly size: number }[] = [];
  const real = { Map, Set };
  const watching: ProxyHandler<Function> = { construct: (type, args) => created[created.push(Reflect.construct(type, args)) - 1]! };
  Object.assign(globalThis, { Map: new Proxy(Map, watching), Set: new Proxy(Set, watching) });
  try {
    return { ...work(), largest: Math.max(...created.map(({ size }) => size)) };
  } finally {
    Object.assign(globalThis, real);
  }
}

test.each(['AccountSuspended', 'AccountDeleted'] as const)(
  'after %s, home timelines skip a prolific user’s posts without falling back to PostgreSQL',
  (type) => {
    const { index, apply, post } = createIndex();
    const [reader, famous, friend] = [1, 2, 3];
    for (const followee of [famous, friend]) apply(reader, { type: 'UserFollowed', followeeId: idOf(followee) });
    post(friend, 1);
    for (let commit = 2; commit < entriesPerOwnerMax + 10; commit += 1) post(famous, commit);
    apply(famous, { type });
    const isInactive = vi.spyOn(index.relations, 'isInactive');
    expect(homePage(index, idOf(reader), {}, { count: 20 })?.entries.map(({ postId }) => postId)).toEqual([postIdOf(1)]);
    expect(isInactive.mock.calls.length).toBeLessThan(10);
  },
);
