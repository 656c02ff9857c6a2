import { beforeAll, expect, test, vi } from 'vitest';
import { comparePositions, type Position } from '../../../src/events/position.ts';
import { eventsAffecting } from '../../../src/network/events.ts';
import { IndexedHydrationCache } from '../../../src/network/feeds/timelines/hydration/cache.ts';
import { LogSubscriber } from '../../../src/network/feeds/timelines/log/subscriber.ts';
import { loadTimelineIndex } from '../../../src/network/feeds/timelines/memory/load.ts';
import { createTimelineReads } from '../../../src/network/feeds/timelines/reads.ts';
import { LiveFeed } from '../../../src/network/feeds/timelines/subscriptions/live-feed.ts';
import { networkProjection } from '../../../src/network/tables.ts';
import { systemClock } from '../../../src/platform/clock.ts';
import { silentLogger } from '../../../src/platform/logger.ts';
import { createMetrics } from '../../../src/platform/metrics.ts';
import { replay } from '../../../src/projections/replay/replay.ts';
import { usePostgres, type Projected } from '../../integration/projections/setup.ts';
import { createWriter, startTime } from '../../integration/projections/writer.ts';
import { audienceSteps, cases, type Surface } from './cases.ts';
import {
  expectCacheToMatchSql,
  isOnWholeProfile,
  subscribe,
  subscribeToWholeProfile,
  visibleInMemory,
  visibleInSql,
} from './read-paths.ts';
import { Scenario } from './scenario.ts';

// Runs the table in cases.ts against every read path, and so against both visibility/sql.ts and visibility/policy.ts.

const postgres = usePostgres();
const writer = createWriter();
const { log } = writer;
const indexBytes = 2 ** 26;
// With frozen time, the feed treats posts as recent and never pauses in the middle of a delivery.
const clock = { ...systemClock, now: () => startTime, monotonicMs: () => 0 };
const polling = { interval: 1, timeout: 20_000 };

const results = new Map<string, { readonly scenario: Scenario; readonly seen: Record<string, Surface[] | boolean> }>();

beforeAll(async () => {
  const projected = await postgres.project(log, [networkProjection]);
  await observeWhileRunning(projected);
  await observeAfterReplay(projected);
});

test.each(Object.entries(cases))('%s', (name, { steps, visible, live, isOnlyInChannel }) => {
  // Imported posts are never in the index, and never delivered to subscribers.
  const isImported = steps.some((step) => step.startsWith('author imports'));
  // A block hides a whole profile, even from a manager.
  const isBlocked = steps.includes('viewer blocks author') || steps.includes('author blocks viewer');
  const inMemory = visible.filter((surface) => surface === 'link' || !isImported);
  const inTimelines = inMemory.filter((surface) => surface !== 'link');
  const onWholeProfile = (surfaces: readonly Surface[]) =>
    surfaces.includes('profile') || (surfaces.includes('channel') && !isBlocked && !isOnlyInChannel);
  expect(results.get(name)!.seen).toEqual({
    sql: visible,
    wholeProfile: onWholeProfile(visible),
    wholeProfileSubscription: onWholeProfile(live ?? inTimelines),
    resumedWholeProfileSubscription: onWholeProfile(inTimelines),
    sqlAfterReplay: visible,
    memory: inMemory,
    memoryAfterRestart: inMemory,
    subscription: live ?? inTimelines,
    subscriptionWithoutIndex: live ?? inTimelines,
    resumedSubscription: inTimelines,
  });
});

test.each(Object.values(audienceSteps))('the cases for %s posts include a reader and an outsider', (audience) => {
  const own = Object.values(cases).filter(({ steps, as }) => !as && steps.some((step) => step.startsWith(`author posts ${audience}`)));
  expect(new Set(own.map(({ visible }) => visible.includes('link')))).toEqual(new Set([true, false]));
});

async function observeWhileRunning(projected: Projected): Promise<void> {
  const { database } = projected;
  const [gateway, withoutIndex] = [startGateway(projected, indexBytes), startGateway(projected, 0)];
  const index = await vi.waitUntil(() => gateway.memory.index, polling);
  const cache = () => (gateway.memory.cache ??= new IndexedHydrationCache(database, log, index, clock));
  const reach = (position: Position) =>
    vi.waitUntil(() => [gateway, withoutIndex].every(({ feed }) => comparePositions(feed.position, position) >= 0), polling);

  for (const [name, testCase] of Object.entries(cases)) {
    const scenario = new Scenario(writer, results.size, testCase);
    const start = await scenario.prepare();
    await reach(start);
    const readLive = await subscribe(gateway.feed, start, scenario);
    const readWithoutIndex = await subscribe(withoutIndex.feed, start, scenario);
    const readWholeProfile = await subscribeToWholeProfile(gateway.feed, start, scenario);
    for (const step of testCase.steps) {
      // Fills the cache, so that the step has to invalidate it.
      await cache().post(scenario.viewerId, scenario.postId);
      await cache().uncheckedPost(scenario.postId);
      await cache().threads.line(scenario.viewerId, scenario.postId);
      await reach(await scenario.write(step));
    }
    const readResumed = await subscribe(gateway.feed, start, scenario);
    const readResumedWholeProfile = await subscribeToWholeProfile(gateway.feed, start, scenario);
    const seen = {
      sql: await visibleInSql(database, log.id, scenario),
      wholeProfile: await isOnWholeProfile(database, log.id, scenario),
      wholeProfileSubscription: await readWholeProfile(),
      resumedWholeProfileSubscription: await readResumedWholeProfile(),
      memory: await visibleInMemory(index, cache(), scenario),
      subscription: await readLive(),
      subscriptionWithoutIndex: await readWithoutIndex(),
      resumedSubscription: await readResumed(),
    };
    await expectCacheToMatchSql(database, index, cache(), scenario);
    results.set(name, { scenario, seen });
  }
}

async function observeAfterReplay({ database }: Projected): Promise<void> {
  const rebuilt = await replay({ projections: [networkProjection], log, database, clock: systemClock, logger: silentLogger });
  expect(rebuilt.projections).toMatchObject([{ outcome: 'equal' }]);
  const index = await database.transaction({ readOnly: true }, (session) => loadTimelineIndex(session, log, indexBytes));
  const cache = new IndexedHydrationCache(database, log, index, clock);
  for (const { scenario, seen } of results.values()) {
    seen['sqlAfterReplay'] = await visibleInSql(database, log.id, scenario);
    seen['memoryAfterRestart'] = await visibleInMemory(index, cache, scenario);
  }
}

function startGateway({ database, caughtUp }: Projected, indexBytesMax: number) {
  const readModel = createTimelineReads(database, log.id);
  const ports = {
    log,
    eventsAffecting,
    database,
    readModel,
    caughtUp,
    indexBytesMax,
    clock,
    logger: silentLogger,
    metrics: createMetrics(),
  };
  const subscriber = new LogSubscriber(ports);
  const feed = new LiveFeed(ports, subscriber);
  postgres.cleanUp(() => feed.close());
  return { feed, memory: subscriber.indexUpdater };
}
