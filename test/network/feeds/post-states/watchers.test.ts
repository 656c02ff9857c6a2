import { expect, test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { LiveStream } from '../../../../src/gateway/live/live-stream.ts';
import { PostStateWatchers } from '../../../../src/network/feeds/post-states/watchers.ts';
import type { FeedItem } from '../../../../src/network/model/live/feed-item.ts';
import type { FeedEvent, LiveUpdates } from '../../../../src/network/model/live/watchers.ts';
import type { PostRow } from '../../../../src/network/model/rows/post-row.ts';
import { createManualClock } from '../../../support/manual-clock.ts';

const updates: LiveUpdates = {
  async watch(_field, _watchers, join, load) {
    const stream = new LiveStream<FeedItem>({ load: load!, onEnd: () => leave() });
    const leave = join(stream, {} as never);
    return stream;
  },
};

function setUp() {
  const clock = createManualClock();
  const watchers = new PostStateWatchers({ clock, database: {} as never });
  /** The number of likes at the time of each event. */
  const sent: number[] = [];
  let likes = 0;
  async function subscribe(whenWritable: () => Promise<void> | undefined = () => undefined) {
    const stream = await watchers.watch(updates, null, ['soup'], async () => ({ author: { id: 'ann' } }) as PostRow);
    stream.attach({ whenWritable, deliver: () => void sent.push(likes), ended: () => undefined });
    await clock.advance(0);
    return stream;
  }
  function like() {
    likes += 1;
    return watchers.onEvents([{ event: { type: 'PostLiked', postId: 'soup' } } as FeedEvent]);
  }
  return { clock, sent, subscribe, like };
}

test('10,000 likes within a second cause two events, and no timer remains', async () => {
  const { clock, sent, subscribe, like } = setUp();
  const stream = await subscribe();
  for (let count = 0; count < 10_000; count += 1) await like();
  await clock.advance(2 * limits.postStatesIntervalMs);
  expect(sent).toEqual([0, expect.any(Number), 10_000]);
  stream.end();
  await like();
  expect(clock.sleepers()).toBe(0);
});

test('a client that has stopped reading gets only the latest state', async () => {
  const { clock, sent, subscribe, like } = setUp();
  let blocked: Promise<void> | undefined;
  let unblock!: () => void;
  await subscribe(() => blocked);
  blocked = new Promise((resolve) => (unblock = resolve));
  for (let count = 0; count < 5; count += 1) await like().then(() => clock.advance(limits.postStatesIntervalMs));
  blocked = undefined;
  unblock();
  await clock.advance(0);
  expect(sent).toEqual([0, 5]);
});

test('many subscribers take turns', async () => {
  const { clock, sent, subscribe, like } = setUp();
  const perSecond = limits.postStateEventsPerSecondMax;
  for (let count = 0; count < 2 * perSecond; count += 1) await subscribe();
  sent.length = 0;
  await like();
  await clock.advance(999);
  expect(sent).toHaveLength(perSecond);
  await clock.advance(1_000);
  expect(sent).toHaveLength(2 * perSecond);
});
