import { expect, test } from 'vitest';
import { LogUnavailable } from '../../src/events/event-log.ts';
import type { LogId } from '../../src/events/ids.ts';
import { limits } from '../../src/config/limits.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { createReadiness } from '../../src/node/readiness.ts';
import type { ReadinessParts } from '../../src/node/readiness.ts';
import type { ProjectionStatus } from '../../src/projections/runner/statuses.ts';
import { createManualClock } from '../support/manual-clock.ts';

const logId = '00000000-0000-4000-8000-000000000001' as LogId;
const positionAt = (commit: number) => ({ logId, commit, index: 0 });

/** A gateway whose log ends with commit `end`, beside one read model that stands at commit `at`. */
function startNode(began: Partial<ProjectionStatus> & { end: number; at: number }, log: Partial<ReadinessParts['log']> = {}) {
  const clock = createManualClock();
  let now = began;
  const status = async () => {
    const { end, at, ...rest } = now;
    const known = { name: 'network', eventsPerSecond: 0, rebuilding: false, stoppedBy: null, waitsFor: null, heldBy: 'another' } as const;
    return { ...known, position: at === 0 ? null : positionAt(at), lagEvents: Math.max(0, end - at), ...rest };
  };
  const ready = createReadiness({
    log: { tail: async () => ({ position: positionAt(now.end), time: 0 }), ...log },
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
    look: async (changed: Partial<typeof began> = {}) => {
      now = { ...now, ...changed };
      const { ready: isReady, details } = await ready();
      return isReady || (details.problems ?? []).join('; ');
    },
  };
}

test('a node is ready when everything answers', async () => {
  expect(await startNode({ end: 7, at: 7 }).look()).toBe(true);
});

test('a node whose log was stopped is not ready: no command can succeed until it is started again', async () => {
  const stopped = startNode({ end: 7, at: 7 }, { tail: () => Promise.reject(new LogUnavailable('the log was stopped')) });
  expect(await stopped.look()).toBe('the event log is not responding');
});

test('a node whose log takes nothing names the cause', async () => {
  const full = startNode({ end: 7, at: 7 }, { readOnlyReason: async () => 'its disk is full' });
  expect(await full.look()).toBe('the event log is not writable: its disk is full');
});

test('read models must be complete once, whichever node fills them; then they may be a moment behind', async () => {
  const node = startNode({ end: 900, at: 0, heldBy: null });
  expect(await node.look()).toBe(
    'the read model "network" is behind by 900 events, and no node of this version is building it: start one with the role projections',
  );
  expect(await node.look({ heldBy: 'another', at: 899, end: 1_000 })).toBe('the read model "network" is behind by 101 events');
  // Under load the log is always ahead: what counts is where it ended at the first look.
  expect(await node.look({ at: 900, end: 900 + limits.readyLagCommitsMax })).toBe(true);
  expect(await node.look({ end: 901 + limits.readyLagCommitsMax })).toBe('the read model "network" is behind by 5,001 events');
});

test('a read model that falls back must be complete again, as after a restore of the database', async () => {
  const node = startNode({ end: 900, at: 900 });
  expect(await node.look()).toBe(true);
  // While the database is away, nothing is known.
  await node.look({ at: 0, lagEvents: 0 });
  expect(await node.look({ at: 10, lagEvents: 890 })).toBe('the read model "network" is behind by 890 events');
  expect(await node.look({ at: 899, lagEvents: 1 })).toBe('the read model "network" is behind by 1 event');
  expect(await node.look({ at: 900, lagEvents: 0 })).toBe(true);
});

test('a read model that lacks events may not stand still for long', async () => {
  const node = startNode({ end: 900, at: 900 });
  expect(await node.look()).toBe(true);
  expect(await node.look({ end: 901, heldBy: null })).toBe(true);
  await node.clock.advance(limits.readyStillMs + 1);
  expect(await node.look()).toBe(
    'the read model "network" is behind by 1 event and has stalled, and no node of this version is building it: start one with the role projections',
  );
  expect(await node.look({ waitsFor: 'no room' })).toBe('the read model "network" is behind by 1 event and has stalled: no room');
  expect(await node.look({ at: 901 })).toBe(true);
});

test('a read model that has stopped may not be shown', async () => {
  const node = startNode({ end: 7, at: 6, stoppedBy: 'commit 7 cannot be read' });
  expect(await node.look()).toBe('the read model "network" has stopped: run "starling status" to see which event caused it');
});
