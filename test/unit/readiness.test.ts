import { expect, test } from 'vitest';
import { LogUnavailable } from '../../src/events/event-log.ts';
import type { LogId } from '../../src/events/ids.ts';
import { limits } from '../../src/config/limits.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { createReadiness, type ReadinessParts } from '../../src/node/readiness.ts';
import type { ProjectionStatus } from '../../src/projections/runner/statuses.ts';
import { createManualClock } from '../support/manual-clock.ts';

const logId = '00000000-0000-4000-8000-000000000001' as LogId;
const positionAt = (commit: number) => ({ logId, commit, index: 0 });

/** Simulates a gateway whose log ends at commit `end`, with one read model at commit `at`. */
function startNode(initial: Partial<ProjectionStatus> & { end: number; at: number }, log: Partial<ReadinessParts['log']> = {}) {
  const clock = createManualClock();
  let state = initial;
  const status = async () => {
    const { end, at, ...rest } = state;
    const known = { name: 'network', eventsPerSecond: 0, rebuilding: false, stoppedBy: null, waitsFor: null, heldBy: 'another' } as const;
    return { ...known, position: at === 0 ? null : positionAt(at), lagEvents: Math.max(0, end - at), ...rest };
  };
  const ready = createReadiness({
    log: { tail: async () => ({ position: positionAt(state.end), time: 0 }), ...log },
    readSide: {
      database: { query: async () => [] },
      positions: { position: async () => null },
      projections: [{ name: 'network', schema: 'network' }],
      running: [{ status }],
      caughtUp: { waitFor: async () => false },
    },
    transport: { connected: () => true },
    lossGuard: undefined,
    clock,
    logger: silentLogger,
  } as unknown as ReadinessParts);
  return {
    clock,
    check: async (changed: Partial<typeof initial> = {}) => {
      state = { ...state, ...changed };
      const { ready: isReady, details } = await ready();
      return isReady || (details.problems ?? []).join('; ');
    },
  };
}

test('a node is ready when all its dependencies respond', async () => {
  expect(await startNode({ end: 7, at: 7 }).check()).toBe(true);
});

test('a node is not ready if its log has stopped', async () => {
  const stopped = startNode({ end: 7, at: 7 }, { tail: () => Promise.reject(new LogUnavailable('the log was stopped')) });
  expect(await stopped.check()).toBe('the event log is not responding');
});

test('a node reports why its log is not writable', async () => {
  const full = startNode({ end: 7, at: 7 }, { readOnlyReason: async () => 'its disk is full' });
  expect(await full.check()).toBe('the event log is not writable: its disk is full');
});

test('a read model must catch up once, on any node, and may then lag within a limit', async () => {
  const node = startNode({ end: 900, at: 0, heldBy: null });
  expect(await node.check()).toBe(
    'the read model "network" is behind by 900 events, and no node of this version is building it: start one with the role projections',
  );
  expect(await node.check({ heldBy: 'another', at: 899, end: 1_000 })).toBe('the read model "network" is behind by 101 events');
  // Under load, the log is always ahead, so the target is its head at the first check.
  expect(await node.check({ at: 900, end: 900 + limits.readyLagCommitsMax })).toBe(true);
  expect(await node.check({ end: 901 + limits.readyLagCommitsMax })).toBe('the read model "network" is behind by 5,001 events');
});

test('a read model must catch up again if its checkpoint moves backward, as after a database restore', async () => {
  const node = startNode({ end: 900, at: 900 });
  expect(await node.check()).toBe(true);
  // The checkpoint is unknown while the database is unavailable.
  await node.check({ at: 0, lagEvents: 0 });
  expect(await node.check({ at: 10, lagEvents: 890 })).toBe('the read model "network" is behind by 890 events');
  expect(await node.check({ at: 899, lagEvents: 1 })).toBe('the read model "network" is behind by 1 event');
  expect(await node.check({ at: 900, lagEvents: 0 })).toBe(true);
});

test('a node is not ready if a lagging read model has stalled', async () => {
  const node = startNode({ end: 900, at: 900 });
  expect(await node.check()).toBe(true);
  expect(await node.check({ end: 901, heldBy: null })).toBe(true);
  await node.clock.advance(limits.readyStillMs + 1);
  expect(await node.check()).toBe(
    'the read model "network" is behind by 1 event and has stalled, and no node of this version is building it: start one with the role projections',
  );
  expect(await node.check({ waitsFor: 'no room' })).toBe('the read model "network" is behind by 1 event and has stalled: no room');
  expect(await node.check({ at: 901 })).toBe(true);
});

test('a node is not ready if a projection has stopped', async () => {
  const node = startNode({ end: 7, at: 6, stoppedBy: 'commit 7 cannot be read' });
  expect(await node.check()).toBe('the read model "network" has stopped: its line in "starling status" shows the cause');
});
