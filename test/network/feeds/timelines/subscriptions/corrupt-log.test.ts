import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import { systemClock } from '../../../../../src/platform/clock.ts';
import { LogCorrupt, type EventLog } from '../../../../../src/events/event-log.ts';
import { createMemoryLog } from '../../../../../src/events/memory-log.ts';
import type { PostStream } from '../../../../../src/network/feeds/timelines/subscriptions/live-feed.ts';
import { Throughput, type ThroughputStream } from '../../../../../src/gateway/live/throughput.ts';
import { LiveStream } from '../../../../../src/gateway/live/live-stream.ts';
import { silentLogger } from '../../../../../src/platform/logger.ts';
import { createMetrics } from '../../../../../src/platform/metrics.ts';
import type { CaughtUp } from '../../../../../src/projections/runner/caught-up.ts';
import type { TimelineReads } from '../../../../../src/network/feeds/timelines/reads.ts';
import { seededRandom } from '../../../../../src/platform/random.ts';
import { eventually } from '../../../../support/wait-for.ts';
import { userIdNumber } from './world.ts';
import { eventsAffecting, eventTypes } from '../../../../../src/network/events.ts';
import { startTimelines } from '../../../../../src/network/feeds/timelines/start.ts';

const corruption = new LogCorrupt('commit 7: is not JSON');

/** Creates a feed whose log subscription fails when the test calls `break`. */
function createFeed() {
  const log = createMemoryLog({ eventTypes, random: seededRandom(1) });
  const broken = new AbortController();
  let subscribed = 0;
  const corruptLog: EventLog = {
    ...log,
    async *subscribe(after, signal) {
      subscribed += 1;
      yield* log.subscribe(after, AbortSignal.any([signal, broken.signal]));
      if (broken.signal.aborted) throw corruption;
    },
  };
  const caughtUp = { waitFor: async () => true, close: () => undefined } as unknown as CaughtUp;
  const readModel = { homeCatchUp: async () => ({ position: null, followees: [], entries: [] }) } as unknown as TimelineReads;
  const common = { clock: systemClock, logger: silentLogger, metrics: createMetrics() };
  const throughput = new Throughput(common);
  const { liveFeed: feed } = startTimelines({
    eventsAffecting,
    indexBytesMax: 0,
    database: undefined as never,
    log: corruptLog,
    readModel,
    caughtUp,
    throughput,
    ...common,
  });
  onTestFinished(() => feed.close());
  return { feed, throughput, break: () => broken.abort(), subscribed: () => subscribed };
}

function captureError(stream: PostStream | ThroughputStream): () => Error | undefined {
  let failure: Error | undefined;
  stream.attach({ deliver: () => undefined, whenWritable: () => undefined, ended: (error) => (failure = error) });
  return () => failure;
}

test('a corrupt log fails every subscription, and the feed stops instead of retrying', async () => {
  const world = createFeed();
  const before = captureError(world.feed.homeTimeline(userIdNumber(1), undefined));
  await eventually(() => world.subscribed() === 1, 'the feed has subscribed to the log');
  expect(world.feed.stoppedBy).toBeNull();
  const sampled = captureError(world.throughput.open(1_000));
  world.break();
  await eventually(() => world.feed.stoppedBy !== null, 'the feed has stopped');
  expect(before()).toBe(corruption);
  expect(sampled()).toBe(corruption);
  const after = captureError(world.feed.homeTimeline(userIdNumber(2), undefined));
  await eventually(() => after() !== undefined, 'a new subscription fails');
  expect(after()).toBe(corruption);
  expect(captureError(world.throughput.open(1_000))()).toBe(corruption);
  expect(world.subscribed()).toBe(1);
});

test('attaching to a stream that has already failed reports the error', async () => {
  const stream: PostStream = new LiveStream({ onEnd: () => undefined });
  stream.fail(corruption);
  await nextTurn();
  expect(captureError(stream)()).toBe(corruption);
});
