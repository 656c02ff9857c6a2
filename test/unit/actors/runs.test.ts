import { expect, test } from 'vitest';
import { beginRun, endRun } from '../../../src/actors/cluster/runs.ts';
import { joinRun, runRetryMs } from '../../../src/actors/cluster/join-run.ts';
import { AppendOutcomeUnknown, LogUnavailable, type EventLog } from '../../../src/events/event-log.ts';
import { runsStream, userStreamOf, type RunId } from '../../../src/events/ids.ts';
import { createMemoryLog } from '../../../src/events/memory-log.ts';
import { silentLogger } from '../../../src/platform/logger.ts';
import { seededRandom } from '../../../src/platform/random.ts';
import { createSimulatedClock } from '../../simulation/simulated-clock.ts';
import { fixedMembership } from '../../support/fixed-membership.ts';
import { ann, annRegistered } from '../../support/given.ts';
import { eventTypes } from '../../../src/network/events.ts';

function setUp() {
  const clock = createSimulatedClock();
  const random = seededRandom(1);
  const log = createMemoryLog({ eventTypes, random });
  const membership = fixedMembership(clock);
  const begin = (label: string, own: EventLog = log) => beginRun({ log: own, clock, random, label, membership });
  const end = (run: RunId, own: EventLog = log) => endRun({ log: own, clock, run, membership });
  const runs = async () => {
    const found = [];
    for await (const batch of log.read(runsStream))
      for (const { time, events } of batch) found.push(...events.map((event) => ({ time, ...event })));
    return found;
  };
  return { clock, random, log, begin, end, runs };
}

test('a run begins and ends', async () => {
  const { clock, begin, end, runs } = setUp();
  const startedAt = clock.now();
  const run = await begin('first');
  await clock.advance(5_000);
  await end(run.id);
  await end(run.id);
  expect(run.startedByThisNode).toBe(true);
  expect(await runs()).toEqual([
    { type: 'RunStarted', runId: run.id, label: 'first', time: startedAt },
    { type: 'RunEnded', runId: run.id, endedAt: startedAt + 5_000, time: startedAt + 5_000 },
  ]);
});

test('a run left open by a crash is closed at the time of the last event, in the commit that starts the next run', async () => {
  const { clock, log, begin, end, runs } = setUp();
  const dead = await begin('dead');
  await clock.advance(1_000);
  const lastSignOfLife = clock.now();
  await log.append(userStreamOf(ann), 'no-stream', { time: lastSignOfLife, events: [annRegistered] });
  await clock.advance(3_600_000);
  const next = await begin('next');
  expect((await runs()).slice(1)).toEqual([
    { type: 'RunEnded', runId: dead.id, endedAt: lastSignOfLife, time: clock.now() },
    { type: 'RunStarted', runId: next.id, label: 'next', time: clock.now() },
  ]);
  // The old node resumes and tries to end its run, which is already closed.
  await end(dead.id);
  expect(await runs()).toHaveLength(3);
});

test('runs use the current time even if the previous run had a fast clock', async () => {
  const { clock, begin, end, runs } = setUp();
  const { now } = clock;
  clock.now = () => now() + 8 * 3_600_000;
  await begin('dead, and dated by a clock that runs ahead');
  clock.now = now;
  await clock.advance(1_000);
  const next = await begin('next');
  await clock.advance(5_000);
  await end(next.id);
  expect((await runs()).slice(1).map(({ type, time, ...rest }) => [type, time - now(), 'endedAt' in rest && rest.endedAt - now()])).toEqual(
    [
      ['RunEnded', -5_000, -5_000],
      ['RunStarted', -5_000, false],
      ['RunEnded', 0, 0],
    ],
  );
});

test('when nodes start concurrently, one starts the run and the others join it', async () => {
  const { begin, runs } = setUp();
  await begin('dead');
  const begun = await Promise.all(['a', 'b', 'c'].map((label) => begin(label)));
  expect(begun.filter((run) => run.startedByThisNode)).toHaveLength(1);
  expect(new Set(begun.map((run) => run.id)).size).toBe(1);
  expect((await runs()).map(({ type }) => type)).toEqual(['RunStarted', 'RunEnded', 'RunStarted']);
});

test.each([true, false])('an unacknowledged append (written: %s) leaves exactly one run', async (written) => {
  const { log, begin, end, runs } = setUp();
  let failures = 1;
  const unreliable: EventLog = {
    ...log,
    async append(stream, expected, commit) {
      if (failures-- <= 0) return log.append(stream, expected, commit);
      if (written) await log.append(stream, expected, commit);
      throw new AppendOutcomeUnknown('lost');
    },
  };
  const run = await begin('only', unreliable);
  expect(run.startedByThisNode).toBe(true);
  failures = 1;
  await end(run.id, unreliable);
  expect((await runs()).map(({ type }) => type)).toEqual(['RunStarted', 'RunEnded']);
});

test('a lost append does not make a node join the run of a crashed system', async () => {
  const { log, begin, runs } = setUp();
  const dead = await begin('dead');
  let failures = 1;
  const unreliable: EventLog = {
    ...log,
    append: (...given) => (failures-- > 0 ? Promise.reject(new AppendOutcomeUnknown('lost')) : log.append(...given)),
  };
  const next = await begin('next', unreliable);
  expect(next.startedByThisNode).toBe(true);
  expect(await runs()).toMatchObject([{ label: 'dead' }, { type: 'RunEnded', runId: dead.id }, { label: 'next', runId: next.id }]);
});

test('a node starts only one run during its lifetime', async () => {
  const { clock, random, log, runs } = setUp();
  const part = await joinRun({ log, clock, random, label: 'one', membership: fixedMembership(clock), logger: silentLogger });
  await clock.advance(10 * runRetryMs);
  expect(await runs()).toMatchObject([{ type: 'RunStarted', label: 'one' }]);
  await part.stop();
});

test('beginRun throws if the log is unavailable', async () => {
  const { log, begin } = setUp();
  await log.close();
  await expect(begin('none')).rejects.toThrow(LogUnavailable);
});

test('a node starts while the log rejects writes, and starts its run once the log recovers', async () => {
  const { clock, random, log, runs } = setUp();
  let full = true;
  const own: EventLog = {
    ...log,
    append: (...given) => (full ? Promise.reject(new LogUnavailable('no space left')) : log.append(...given)),
  };
  const ports = { log: own, clock, random, label: 'late', membership: fixedMembership(clock), logger: silentLogger };
  const [part, never] = [await joinRun(ports), await joinRun(ports)];
  await clock.advance(3 * runRetryMs);
  await never.stop();
  expect(await runs()).toEqual([]);
  full = false;
  await clock.advance(runRetryMs);
  expect(await runs()).toMatchObject([{ type: 'RunStarted', label: 'late' }]);
  await part.stop();
  expect(await runs()).toMatchObject([{ type: 'RunStarted' }, { type: 'RunEnded' }]);
  await expect(joinRun({ ...ports, log: { ...log, append: () => Promise.reject(new Error('a bug')) } })).rejects.toThrow('a bug');
});
