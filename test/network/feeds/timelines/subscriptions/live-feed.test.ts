import { afterEach, expect, test, vi } from 'vitest';
import { comparePositions } from '../../../../../src/events/position.ts';
import { LiveStream } from '../../../../../src/gateway/live/live-stream.ts';
import { catchUpEventsMax, catchUpsMax } from '../../../../../src/network/feeds/timelines/subscriptions/catch-up.ts';
import type { PostStream } from '../../../../../src/network/feeds/timelines/subscriptions/live-feed.ts';
import { limits } from '../../../../../src/config/limits.ts';
import { eventually } from '../../../../support/wait-for.ts';
import { flushTasks, createWorld, userIdNumber, type World } from './world.ts';

const [ann, ben] = [userIdNumber(1), userIdNumber(2)];
let world: World;
afterEach(() => world?.feed.close());

function collect(stream: PostStream, onDeliver: () => void = () => undefined): { ids: string[]; error: Error | undefined } {
  const collected: { ids: string[]; error: Error | undefined } = { ids: [], error: undefined };
  stream.attach({
    deliver(entry) {
      collected.ids.push(entry.postId);
      onDeliver();
      return undefined;
    },
    whenWritable: () => undefined,
    ended: (error) => (collected.error = error),
  });
  return collected;
}

/** Accepts only as many items as `makeRoom` has allowed. */
function slowReceiver() {
  let capacity = 0;
  let wake = () => {};
  return {
    room: () => (capacity > 0 ? undefined : new Promise<void>((resolve) => (wake = resolve))),
    take(work: () => unknown): undefined {
      capacity -= 1;
      work();
    },
    makeRoom(more: number) {
      capacity += more;
      wake();
    },
  };
}

test('the feed lets the projection use long batches only while nobody is subscribed', async () => {
  world = createWorld();
  const waitFor = vi.spyOn(world.caughtUp, 'waitFor');
  const isLowPriority = async () => {
    await flushTasks();
    await world.post(ann);
    await flushTasks();
    return waitFor.mock.lastCall![3];
  };
  expect(await isLowPriority()).toBe(true);
  const stream = world.feed.homeTimeline(ann, undefined);
  expect(await isLowPriority()).toBe(false);
  stream.end();
  expect(await isLowPriority()).toBe(true);
});

test('a follow delivers no earlier posts, and an unfollow stops delivery immediately', async () => {
  world = createWorld();
  const received = collect(world.feed.homeTimeline(ann, undefined));
  await flushTasks();
  await world.post(ben);
  await flushTasks();
  await world.follow(ann, ben);
  const after = await world.post(ben);
  await flushTasks();
  await world.unfollow(ann, ben);
  await world.post(ben);
  await flushTasks();
  expect(received.ids).toEqual([after]);
});

test('a subscription without a cursor starts at the time of subscribing, however long the catch-up takes', async () => {
  world = createWorld({ manual: true });
  await world.post(ann);
  world.advance();
  const received = collect(world.feed.userTimeline(null, ann, undefined));
  await flushTasks();
  const since = await world.post(ann);
  world.advance();
  await flushTasks();
  world.executeOne();
  world.deliverOne();
  await flushTasks();
  expect(received.ids).toEqual([since]);
});

test('fails with NOT_CAUGHT_UP, without further queries, if the read model falls behind the cursor and stays there', async () => {
  world = createWorld({ manual: true });
  await world.post(ann);
  world.advance();
  await flushTasks();
  const received = collect(world.feed.userTimeline(null, ann, await world.tail()));
  await flushTasks();
  world.advance(-1);
  vi.spyOn(world.caughtUp, 'waitFor').mockResolvedValue(false);
  world.executeOne();
  world.deliverOne();
  await flushTasks();
  expect(received.error).toMatchObject({ extensions: { code: 'NOT_CAUGHT_UP' } });
  expect(world.counts.snapshots).toBe(1);
});

test('does not load posts that have no subscribers, and loads a batch with one query', async () => {
  world = createWorld({ manual: true });
  await flushTasks();
  collect(world.feed.userTimeline(null, ann, undefined));
  await flushTasks();
  world.executeOne();
  world.deliverOne();
  await flushTasks();
  // While the feed waits for the read model to apply the first post, the others accumulate into one batch.
  for (let post = 0; post < 10; post += 1) await world.post(ann);
  for (let post = 0; post < 10; post += 1) await world.post(ben);
  await flushTasks();
  world.advance(100);
  for (let turn = 0; turn < 20; turn += 1) {
    world.executeOne();
    world.deliverOne();
    await flushTasks();
  }
  expect(world.counts.postsToDeliver).toBeLessThanOrEqual(2);
  expect(comparePositions(world.feed.position, await world.tail())).toBe(0);
});

test('does not treat a post as deleted when a database crash has temporarily lost it', async () => {
  world = createWorld({ manual: true });
  await flushTasks();
  const received = collect(world.feed.userTimeline(null, ann, undefined));
  await flushTasks();
  while (!world.idle()) {
    world.executeOne();
    world.deliverOne();
    await flushTasks();
  }
  const post = await world.post(ann);
  world.advance();
  await flushTasks();
  // The read model has announced the post, but loses it before the feed's query runs.
  world.advance(-1);
  world.executeOne();
  world.deliverOne();
  await flushTasks();
  expect(received.ids).toEqual([]);
  world.advance();
  for (let turn = 0; turn < 10; turn += 1) {
    world.wakeOne();
    await flushTasks();
    world.executeOne();
    world.deliverOne();
    await flushTasks();
  }
  expect(received.ids).toEqual([post]);
});

test('a subscriber who joins while a post is being delivered receives it once', async () => {
  world = createWorld({ manual: true });
  await flushTasks();
  const others = Array.from({ length: 130 }, () => collect(world.feed.userTimeline(null, ann, undefined)));
  await flushTasks();
  while (!world.idle()) {
    world.executeOne();
    world.deliverOne();
    await flushTasks();
  }
  const late = collect(world.feed.userTimeline(null, ann, undefined));
  await flushTasks();
  // The late subscriber's snapshot is taken before the post, and its result arrives while the feed is paused in the middle of the fan-out.
  world.executeOne();
  const post = await world.post(ann);
  world.advance();
  await flushTasks();
  const first = others[0]!;
  const stopWatching = world.whenPaused(
    () => first.ids.length === 1 && others.at(-1)!.ids.length === 0,
    () => world.deliverOne('oldest'),
  );
  world.executeOne();
  world.deliverOne('newest');
  await flushTasks(10);
  expect(stopWatching(), 'the snapshot arrived during the pause').toBe(true);
  expect(late.ids).toEqual([post]);
  for (const { ids } of others) expect(ids).toEqual([post]);
});

test('applies the timeline’s rules to a post that arrived during the catch-up and was not loaded yet', async () => {
  world = createWorld({ manual: true });
  await flushTasks();
  const [birds, all] = ['bird', null].map((tag) => collect(world.feed.publicTimeline(null, tag, undefined)));
  await flushTasks();
  // The queries have run, but their results are still in flight.
  world.executeOne();
  world.executeOne();
  const post = await world.post(ann);
  world.advance();
  await flushTasks();
  for (let turn = 0; turn < 10; turn += 1) {
    world.deliverOne('oldest');
    await flushTasks();
    world.executeOne();
  }
  expect([birds!.ids, all!.ids]).toEqual([[], [post]]);
});

test('applies the timeline’s rules to a queued post that was later loaded for another subscriber', async () => {
  world = createWorld({ manual: true });
  await flushTasks();
  const slow = world.feed.publicTimeline(null, 'bird', undefined);
  const quick = collect(world.feed.publicTimeline(null, null, undefined));
  await flushTasks();
  world.executeOne();
  world.executeOne();
  const post = await world.post(ann);
  world.advance();
  await flushTasks();
  // Both have joined before the post is read.
  for (let turn = 0; turn < 2; turn += 1) world.deliverOne();
  await flushTasks();
  expect([...slow.waiting()]).toMatchObject([{ postId: post, loaded: false }]);
  world.executeOne();
  world.deliverOne();
  await flushTasks();
  const birds = collect(slow);
  await flushTasks();
  expect([birds.ids, quick.ids]).toEqual([[], [post]]);
});

test('a thousand simultaneous subscribers cause no log reads, and only a few concurrent queries', async () => {
  world = createWorld();
  await world.post(ann);
  const since = await world.tail();
  for (let post = 0; post < 3; post += 1) await world.post(ann);
  await flushTasks();
  const before = { ...world.counts };
  const all = Array.from({ length: 1_000 }, () => collect(world.feed.userTimeline(null, ann, since)));
  await flushTasks(50);
  expect(all.every(({ ids }) => ids.length === 3)).toBe(true);
  expect(world.counts).toMatchObject({ reads: 0, subscribes: before.subscribes, tails: before.tails, snapshots: 1_000 });
  expect(world.counts.snapshotsAtOnceMax).toBeLessThanOrEqual(catchUpsMax);
});

test('clients that resume from the same snapshot position share their items', async () => {
  world = createWorld();
  await world.post(ann);
  const entries = new Set<unknown>();
  for (let client = 0; client < 10; client += 1) {
    const stream = world.feed.userTimeline(null, ann, { ...(await world.tail()), commit: 0 });
    stream.attach({ deliver: (entry) => void entries.add(entry), whenWritable: () => undefined, ended: () => undefined });
  }
  await flushTasks(10);
  expect(entries.size).toBe(1);
});

test('a queue overflow fails with CONSUMER_TOO_SLOW and releases the queued items', async () => {
  world = createWorld();
  const stream = world.feed.homeTimeline(ann, undefined);
  let error: Error | undefined;
  stream.attach({ deliver: () => undefined, whenWritable: () => new Promise(() => undefined), ended: (cause) => (error = cause) });
  await flushTasks();
  for (let post = 0; post < limits.subscriberBufferEntriesMax; post += 1) await world.post(ann);
  await flushTasks(20);
  expect(error).toBeUndefined();
  expect([...stream.waiting()]).toHaveLength(limits.subscriberBufferEntriesMax);
  await world.post(ann);
  await flushTasks(20);
  expect(error).toMatchObject({ extensions: { code: 'CONSUMER_TOO_SLOW' } });
  expect([...stream.waiting()]).toEqual([]);
});

test('a subscriber with slow resolvers receives a whole burst, but its queue is still bounded', async () => {
  const item = { loaded: true, isRemoved: false };
  let error: Error | undefined;
  let delivered = 0;
  let read = () => {};
  const stream = new LiveStream({ onEnd: () => undefined });
  const deliver = () => new Promise<void>((resolve) => (read = resolve)).then(() => void (delivered += 1));
  stream.attach({ deliver, whenWritable: () => undefined, ended: (cause) => (error = cause) });
  for (let push = 0; push < 3 * limits.subscriberBufferEntriesMax; push += 1) stream.push(item);
  while (delivered < 3 * limits.subscriberBufferEntriesMax) {
    read();
    await flushTasks(1);
  }
  expect(error).toBeUndefined();
  for (let push = 0; push <= limits.subscriberExecutionsWaitingMax; push += 1) stream.push(item);
  expect(error).toBeUndefined();
  stream.push(item);
  expect(error).toMatchObject({ extensions: { code: 'CONSUMER_TOO_SLOW' } });
});

test('closing the feed ends a stream exactly once', async () => {
  world = createWorld();
  const ends: unknown[] = [];
  const stream = world.feed.homeTimeline(ann, undefined);
  stream.attach({ deliver: () => undefined, whenWritable: () => undefined, ended: (error) => ends.push(error) });
  await flushTasks();
  await world.feed.close();
  stream.end();
  expect(ends).toEqual([undefined]);
});

test('buffers items until a sink is attached', async () => {
  const stream = new LiveStream<{ loaded: boolean; isRemoved: boolean }>({ onEnd: () => undefined });
  const items = Array.from({ length: 3 }, () => ({ loaded: true, isRemoved: false }));
  stream.begin(items.slice(0, 2));
  stream.push(items[2]!);
  await flushTasks();
  const delivered: object[] = [];
  stream.attach({ deliver: (item) => void delivered.push(item), whenWritable: () => undefined, ended: () => undefined });
  await flushTasks();
  expect(delivered).toEqual(items);
});

test('applies backpressure to catch-up items too', async () => {
  const stream = new LiveStream({ onEnd: () => undefined });
  let delivered = 0;
  const receiver = slowReceiver();
  stream.attach({ deliver: () => receiver.take(() => (delivered += 1)), whenWritable: receiver.room, ended: () => undefined });
  stream.begin(Array.from({ length: 3 }, () => ({ loaded: true, isRemoved: false })));
  for (const expected of [0, 1, 2, 3]) {
    await flushTasks();
    expect(delivered).toBe(expected);
    receiver.makeRoom(1);
  }
});

test('an unfollow drops the author’s queued posts, and following again does not restore them', async () => {
  world = createWorld();
  const ids: string[] = [];
  const receiver = slowReceiver();
  const stream = world.feed.homeTimeline(ann, undefined);
  stream.attach({ deliver: ({ postId }) => receiver.take(() => ids.push(postId)), whenWritable: receiver.room, ended: () => undefined });
  await flushTasks();
  await world.follow(ann, ben);
  await world.post(ben);
  const own = await world.post(ann);
  await world.post(ben);
  await flushTasks();
  await world.unfollow(ann, ben);
  await world.follow(ann, ben);
  const after = await world.post(ben);
  await flushTasks();
  receiver.makeRoom(10);
  await flushTasks();
  expect(ids).toEqual([own, after]);
});

test('a sink that throws ends its own stream and no other', async () => {
  world = createWorld();
  let error: Error | undefined;
  world.feed.userTimeline(null, ann, undefined).attach({
    deliver() {
      throw new Error('broken');
    },
    whenWritable: () => undefined,
    ended: (cause) => (error = cause),
  });
  const other = collect(world.feed.userTimeline(null, ann, undefined));
  await flushTasks();
  const post = await world.post(ann);
  await flushTasks();
  expect(error?.message).toBe('broken');
  expect(other.ids).toEqual([post]);
});

test('a catch-up restarts when its recording overflows, and misses nothing', async () => {
  world = createWorld({ manual: true });
  const first = await world.post(ann);
  world.advance();
  await flushTasks();
  const received = collect(world.feed.homeTimeline(ann, { ...(await world.tail()), commit: 0 }));
  await flushTasks();
  world.executeOne();
  for (let change = 0; change <= catchUpEventsMax; change += 1) await world.unfollow(ann, ben);
  const last = await world.post(ann);
  world.advance(world.history.length);
  const end = await world.tail();
  await eventually(() => comparePositions(world.feed.position, end) === 0, 'the feed has processed all events');
  for (let turn = 0; turn < 2; turn += 1) {
    world.deliverOne();
    await flushTasks();
    world.executeOne();
  }
  expect(received.ids).toEqual([first, last]);
  expect(world.counts.snapshots).toBe(2);
});
