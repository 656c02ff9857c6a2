import { describe, expect, it } from 'vitest';
import { systemClock, type Clock } from '../../../src/platform/clock.ts';
import type { LogId } from '../../../src/events/ids.ts';
import type { Position } from '../../../src/events/position.ts';
import { createCaughtUp, caughtUpPollMs, caughtUpFallbackPollMs } from '../../../src/projections/runner/caught-up.ts';
import { DatabaseUnavailable } from '../../../src/projections/postgres/database.ts';
import type { ProjectionName } from '../../../src/projections/projection.ts';
import { createManualClock } from '../../support/manual-clock.ts';

const at = (commit: number): Position => ({ logId: '00000000-0000-4000-8000-000000000001' as LogId, commit, index: 0 });

const withPolls = (clock: Clock = systemClock) => {
  const checkpoints: Record<ProjectionName, number | 'unavailable'> = { network: 0, statistics: 0 };
  let polls = 0;
  const readModel = {
    position: async (projection: ProjectionName) => {
      polls += 1;
      const checkpoint = checkpoints[projection];
      if (checkpoint === 'unavailable') throw new DatabaseUnavailable('unavailable');
      return checkpoint === 0 ? null : at(checkpoint!);
    },
  };
  return { checkpoints, polls: () => polls, caughtUp: createCaughtUp({ readModel, clock }) };
};

describe('waiting until projections have caught up', () => {
  it('polls only while there are waiters, and shares one poller between them', async () => {
    const clock = createManualClock();
    const { checkpoints, polls, caughtUp } = withPolls(clock);
    const waits = Promise.all(Array.from({ length: 50 }, () => caughtUp.waitFor(['network'], at(5), 5_000)));
    await clock.advance(10 * caughtUpPollMs);
    expect(polls()).toBeGreaterThanOrEqual(9);
    expect(polls()).toBeLessThanOrEqual(12);
    checkpoints.network = 5;
    await clock.advance(caughtUpPollMs);
    expect(new Set(await waits)).toEqual(new Set([true]));
    const after = polls();
    expect(await caughtUp.waitFor(['network'], at(4), 5_000)).toBe(true);
    await clock.advance(1_000);
    expect(polls()).toBe(after);
    expect(clock.sleepers()).toBe(0);
  });

  it('backs off while a projection makes no progress', async () => {
    const clock = createManualClock();
    const { checkpoints, polls, caughtUp } = withPolls(clock);
    const wait = caughtUp.waitFor(['network'], at(5), 60_000);
    await clock.advance(2_000);
    const before = polls();
    await clock.advance(10_000);
    expect(polls() - before).toBeLessThanOrEqual(10_000 / caughtUpFallbackPollMs + 1);
    checkpoints.network = 4;
    await clock.advance(caughtUpFallbackPollMs);
    checkpoints.network = 5;
    await clock.advance(2 * caughtUpPollMs);
    expect(await Promise.race([wait, Promise.resolve('still waiting')])).toBe(true);
    caughtUp.close();
  });

  it('resolves as soon as all requested projections have announced the position', async () => {
    const { caughtUp } = withPolls();
    let resolved = false;
    const wait = caughtUp.waitFor(['network', 'statistics'], at(3), 5_000).then((reached) => {
      resolved = true;
      return reached;
    });
    caughtUp.advanced('network', at(9));
    await Promise.resolve();
    expect(resolved).toBe(false);
    caughtUp.advanced('statistics', at(3));
    expect(await wait).toBe(true);
    caughtUp.close();
  });

  it('returns false after the timeout, even if the database is unavailable, and after closing', async () => {
    const { checkpoints, caughtUp } = withPolls();
    expect(await caughtUp.waitFor(['network'], at(1), 20)).toBe(false);
    checkpoints.network = 'unavailable';
    expect(await caughtUp.waitFor(['network'], at(1), 20)).toBe(false);
    const waiting = caughtUp.waitFor(['network'], at(1), 60_000);
    caughtUp.close();
    expect(await waiting).toBe(false);
    expect(await caughtUp.waitFor(['network'], at(1), 60_000)).toBe(false);
  });

  it('accepts a checkpoint that moved backward after a database crash', async () => {
    const { caughtUp } = withPolls();
    caughtUp.advanced('network', at(9));
    caughtUp.advanced('network', at(7));
    expect(await caughtUp.waitFor(['network'], at(8), 10)).toBe(false);
    caughtUp.close();
  });

  it('discards known checkpoints when the database is lost, and polls when it is restored', async () => {
    const { checkpoints, polls, caughtUp } = withPolls();
    caughtUp.advanced('network', at(9));
    caughtUp.databaseLost();
    caughtUp.databaseRestored();
    checkpoints.network = 7;
    expect(await caughtUp.waitFor(['network'], at(8), 100)).toBe(false);
    expect(polls()).toBeGreaterThan(0);
    expect(await caughtUp.waitFor(['network'], at(7), 0)).toBe(true);
    caughtUp.close();
  });

  it('ignores checkpoints while the database is lost, because they may come from the old server', async () => {
    const clock = createManualClock();
    const { checkpoints, caughtUp } = withPolls(clock);
    caughtUp.databaseLost();
    checkpoints.network = 9;
    const wait = caughtUp.waitFor(['network'], at(8), 60_000);
    caughtUp.advanced('network', at(9));
    await clock.advance(1_000);
    expect(await Promise.race([wait, Promise.resolve('still waiting')])).toBe('still waiting');
    caughtUp.databaseRestored();
    await clock.advance(caughtUpFallbackPollMs);
    expect(await Promise.race([wait, Promise.resolve('still waiting')])).toBe(true);
    caughtUp.close();
  });

  it('ignores a poll that was in flight when the database was lost, even if it completes after recovery', async () => {
    const clock = createManualClock();
    let resolvePoll: (position: Position) => void = () => undefined;
    const readModel = { position: () => new Promise<Position>((resolve) => (resolvePoll = resolve)) };
    const caughtUp = createCaughtUp({ readModel, clock });
    const wait = caughtUp.waitFor(['network'], at(8), 60_000);
    await clock.advance(0);
    caughtUp.databaseLost();
    caughtUp.databaseRestored();
    resolvePoll(at(9));
    await clock.advance(0);
    expect(await Promise.race([wait, Promise.resolve('still waiting')])).toBe('still waiting');
    await clock.advance(caughtUpFallbackPollMs);
    resolvePoll(at(9));
    await clock.advance(0);
    expect(await Promise.race([wait, Promise.resolve('still waiting')])).toBe(true);
    caughtUp.close();
  });

  it('reports a projection as awaited only for requests, not for background waiters', async () => {
    const { caughtUp } = withPolls(createManualClock());
    const background = caughtUp.waitFor(['network'], at(1), 60_000, true);
    expect(caughtUp.hasWaiters('network')).toBe(false);
    const request = caughtUp.waitFor(['network'], at(1), 60_000);
    expect([caughtUp.hasWaiters('network'), caughtUp.hasWaiters('statistics')]).toEqual([true, false]);
    caughtUp.advanced('network', at(1));
    expect(await Promise.all([background, request])).toEqual([true, true]);
    expect(caughtUp.hasWaiters('network')).toBe(false);
    caughtUp.close();
  });
});
