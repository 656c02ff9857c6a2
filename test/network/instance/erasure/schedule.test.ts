import { afterAll, beforeAll, expect, test } from 'vitest';
import { runCommand } from '../../../support/command-line.ts';
import { describeSchedule } from '../../../../src/cli/output/erasure.ts';
import { runsStream, type RunId, type StreamName } from '../../../../src/events/ids.ts';
import { createMemoryLog } from '../../../../src/events/memory-log.ts';
import { eventTypes } from '../../../../src/network/events.ts';
import { readSchedule, scheduleNewLog, setSchedule } from '../../../../src/network/instance/erasure/schedule.ts';
import { nextRunAt, readErasureState } from '../../../../src/network/instance/erasure/state.ts';
import { recordAttempt, recordCompletion } from '../../../../src/operations/erase/history.ts';
import { eraseIfDue } from '../../../../src/operations/erase/scheduler.ts';
import { readErasureStatus } from '../../../../src/node/findings/erasure-status.ts';
import { systemClock } from '../../../../src/platform/clock.ts';
import { systemRandom } from '../../../../src/platform/random.ts';
import { findMarkers, markerFor } from '../../../support/find-markers.ts';
import { gql } from '../../../support/graphql-client.ts';
import { signUp } from '../../../support/user-client.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';
import { Endings } from '../../../../src/operations/erase/planning/endings.ts';
import { systemStreamsOf } from '../../../../src/operations/runtime/system-streams.ts';

let system: WholeSystem;
beforeAll(async () => void (system = await startWholeSystem({ secondGateway: true })));
afterAll(() => system.stop());

const dayMs = 24 * 3_600_000;
const quiet = { signal: new AbortController().signal, report: () => undefined };
const onDay = (day: number) => ({
  ...system.node,
  ...system.node.readSide!,
  clock: { ...systemClock, now: () => Date.now() + day * dayMs },
});
const eraseCommand = (...args: string[]) => runCommand(['erase', '--data', system.node.directory.path, ...args]);

test('an existing log gets no schedule, and status suggests one', async () => {
  const log = createMemoryLog({ eventTypes, random: systemRandom });
  await log.append(runsStream, 'no-stream', { time: 1, events: [{ type: 'RunStarted', runId: 'run' as RunId, label: '' }] });
  await scheduleNewLog(log, systemClock);
  const status = await readErasureStatus({ log, database: undefined, clock: systemClock });
  expect(status).toMatchObject({ nextRunAt: null, warnings: [] });
  expect(describeSchedule(status)).toContain('starling erase --every 7d');
});

test('a new system erases after a week, once for all gateways, even if PostgreSQL publishes all tables', { tags: 'journey' }, async () => {
  const { database } = system.node.readSide!;
  await database.query({ text: 'create publication cdc for all tables' });
  const [[ada], marker] = [await signUp(system.urls[0], 'ada'), markerFor('weekly')];
  await ada.act('deletePost', `id: "${(await ada.post(marker)).id}"`);
  const find = () => findMarkers([system.node.directory.path], [marker]);
  await eraseIfDue(onDay(6), quiet.signal);
  expect(await find()).toHaveProperty(marker);
  expect((await readErasureStatus(onDay(9))).warnings).toEqual([expect.stringContaining('has been due')]);

  await Promise.all([eraseIfDue(onDay(7), quiet.signal), eraseIfDue(onDay(7), quiet.signal)]);
  expect(await find()).toEqual({});
  await database.query({ text: 'drop publication cdc' });
  const state = await readErasureState(system.node.log);
  await eraseIfDue(onDay(13), quiet.signal);
  expect(await readErasureState(system.node.log)).toEqual(state);
});

test("failed runs back off, and an unexpected error's text stays out of the log", async () => {
  const delays: number[] = [];
  while (delays.length < 9) {
    await expect(recordAttempt(onDay(14), 0, quiet, () => Promise.reject(new Error('private words')))).rejects.toThrow('private words');
    const state = await readErasureState(system.node.log);
    expect(JSON.stringify(state)).not.toContain('private words');
    delays.push((nextRunAt(state, onDay(14).clock.now())! - state.unfinished!.time) / 3_600_000);
  }
  expect(delays).toEqual([0.25, 0.5, 1, 2, 4, 8, 16, 24, 24]);
});

test.each([
  [['--every', '1w'], 8, 'within 8 days'],
  [['--every', '12h', '--grace', '0'], 1, 'within 1 day,'],
  [['--every', 'never'], null, 'until the admins erase it'],
])('after erase %j, every API states the schedule', async (args, days, text) => {
  const url = system.urls[1];
  expect(await eraseCommand(...args)).toBe(0);
  await expect.poll(() => gql(url, '{ about { erasedWithinDays } }'), { timeout: 20_000 }).toEqual({ about: { erasedWithinDays: days } });
  for (const path of ['/privacy', '/api/v1/instance/privacy_policy']) expect(await (await fetch(url + path)).text()).toContain(text);

  const schedule = await readSchedule(system.node.log);
  await eraseCommand(...args);
  expect(await readSchedule(system.node.log)).toEqual(schedule);
});

test.each(['--grace 7', '--grace=-1d', '--grace 1m', '--grace 99999w', '--every 0', '--every 7d --dry-run'])(
  'erase %s is a usage error',
  async (args) => {
    expect(await eraseCommand(...args.split(' '))).toBe(2);
  },
);

test('a clock that was a year ahead neither stops the schedule nor shortens the grace period', async () => {
  const [[ben], marker] = [await signUp(system.urls[0], 'ben'), markerFor('corrected')];
  await setSchedule(systemStreamsOf(onDay(365)), 7 * dayMs, dayMs);
  await recordAttempt(onDay(365), onDay(364).clock.now(), quiet, () =>
    recordCompletion(onDay(365), { cutoff: 1, deletedBy: onDay(364).clock.now(), now: 0 }, 0),
  );
  await ben.act('deletePost', `id: "${(await ben.post(marker)).id}"`);
  expect((await readErasureStatus(onDay(0))).warnings).toEqual([expect.stringContaining('in the future')]);

  await eraseIfDue(onDay(0), quiet.signal);
  expect(await findMarkers([system.node.directory.path], [marker])).toHaveProperty(marker);
  const { warnings, nextRunAt: next } = await readErasureStatus(onDay(0));
  expect([warnings, Math.round((Date.parse(next!) - Date.now()) / dayMs)]).toEqual([[], 7]);
});

test('a deletion that is dated in the future is due once a later commit is past the grace period', () => {
  const [stream, now] = ['user-ada' as StreamName, 10 * dayMs];
  const endings = new Endings(eventTypes, now - dayMs, now);
  const add = (commit: number, time: number, type: string) => endings.add({ commit, stream, time, events: [{ type }] } as never);
  add(1, now + 365 * dayMs, 'AccountDeleted');
  add(2, now, 'CommandNoted');
  expect(endings.endOfStream(stream)).toBeUndefined();
  add(3, now - dayMs, 'CommandNoted');
  expect(endings.endOfStream(stream)).toBe(1);
});
