import { expect, it, onTestFinished, vi } from 'vitest';
import type { CommandClient } from '../../src/actors/command-client.ts';
import type { CommandRequest } from '../../src/actors/command-attempt.ts';
import type { CommandReply } from '../../src/actors/messages.ts';
import { syncWhileWriting } from '../../src/operations/backup/share-disk.ts';
import { createInactiveUsers } from '../../src/import/sending/inactive-users.ts';
import { throttledLagMax, throttledUsersMax, throttledCommands } from '../../src/import/sending/throttled-commands.ts';
import { runPhase } from '../../src/import/sending/run-phase.ts';
import type { LogId, UserId } from '../../src/events/ids.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { startActivityReports } from '../../src/meters/activity-reports.ts';
import { watchThrottle } from '../../src/meters/watch-throttle.ts';
import { createMetrics } from '../../src/platform/metrics.ts';
import { createCpuTimePauser, createPauser, createMachineThrottle, createThrottle } from '../../src/platform/throttle.ts';
import { createCaughtUp } from '../../src/projections/runner/caught-up.ts';
import { seededRandom } from '../../src/platform/random.ts';
import { createLocalTransport } from '../../src/transport/local-transport.ts';
import { createManualClock } from '../support/manual-clock.ts';

it('throttles for a while after any gateway serves a user, but not after health checks', async () => {
  const [clock, metrics] = [createManualClock(), createMetrics()];
  const ports = { clock, metrics, random: seededRandom(1), logger: silentLogger, space: 'test', nodeId: 'other' };
  const transport = createLocalTransport(ports);
  const throttle = await watchThrottle({ ...ports, transport });
  const reports = startActivityReports({ ...ports, transport });
  const isThrottlingAfter = async (route: string, ms: number) => {
    metrics.httpSeconds.observe({ route, status: 200 }, 0.01);
    await clock.advance(ms);
    return throttle.isThrottling();
  };
  await clock.advance(2_000);
  expect(await isThrottlingAfter('/readyz', 2_000)).toBe(false);
  expect(await isThrottlingAfter('/api/v1/timelines/home', 2_000)).toBe(true);
  expect(await isThrottlingAfter('/metrics', 30_000)).toBe(false);
  await Promise.all([reports.stop(), throttle.stop(), transport.close()]);
});

it('pauses a job longer as request load grows, up to a maximum, and not at all without requests', async () => {
  const clock = createManualClock();
  const throttle = createThrottle(clock);
  const pauseIfDue = createPauser(throttle, clock);
  const pauses = async () => {
    await pauseIfDue();
    await clock.advance(10);
    return pauseIfDue() !== undefined;
  };
  expect(await pauses()).toBe(false);
  const [few, many, crowd] = [10, 4_000, 1e9].map((ms) => (throttle.recordServed(ms), throttle.pauseMsAfter(10)));
  expect(few).toBeLessThan(0.1);
  // With two requests in flight, a job gets a quarter of the time.
  expect(many).toBeCloseTo(30, 0);
  expect(crowd).toBe(50);
  expect(await pauses()).toBe(true);
});

it('pauses a job as soon as its thread is saturated, before requests slow down', async () => {
  const clock = createManualClock();
  let busyMs = 0;
  const throttle = createThrottle(clock, () => busyMs);
  const pauseAfter = async (tenths: number, share: number) => {
    for (let tenth = 0; tenth < tenths; tenth++) {
      await clock.advance(100);
      busyMs += 100 * share;
      throttle.recordServed(1);
      throttle.pauseMsAfter(1);
    }
    return throttle.pauseMsAfter(1);
  };
  expect(await pauseAfter(10, 0.6)).toBeLessThan(0.1);
  expect(await pauseAfter(8, 0.75)).toBeGreaterThan(3);
  expect(await pauseAfter(50, 1)).toBe(15);
  expect(await pauseAfter(50, 0.5)).toBeLessThan(0.1);
});

it('pauses a job in a separate process only if other processes saturate the machine', async () => {
  const clock = createManualClock();
  const times = { idle: 0, usual: 0 };
  const throttle = createMachineThrottle(clock, { idleMs: () => times.idle, normalMs: () => times.usual });
  const pauseWith = async (cores: typeof times) => {
    for (let tenth = 0; tenth < 50; tenth++) {
      await clock.advance(100);
      times.idle += 100 * cores.idle;
      times.usual += 100 * cores.usual;
      throttle.isThrottling();
    }
    return throttle.isThrottling() ? throttle.pauseMsAfter(1) : 0;
  };
  expect(await pauseWith({ idle: 0, usual: 0.1 })).toBe(0);
  expect(await pauseWith({ idle: 0.2, usual: 1.2 })).toBe(5);
  expect(await pauseWith({ idle: 4, usual: 3 })).toBe(0);
});

it('pauses a low-priority job for the CPU time that it used, and not for the time that it waited for a core', async () => {
  const clock = createManualClock();
  const usage = { user: 0, system: 0 };
  const cpuUsage = vi.spyOn(process, 'cpuUsage').mockImplementation(() => usage);
  onTestFinished(() => cpuUsage.mockRestore());
  const sleep = vi.fn<(ms: number) => Promise<void>>(async () => undefined);
  const pauseIfDue = createCpuTimePauser({ isThrottling: () => true, pauseMsAfter: (ms) => 3 * ms }, { ...clock, sleep });
  await pauseIfDue();
  for (let step = 0; step < 4; step++) {
    await clock.advance(50);
    usage.user += 1_500;
    usage.system += 500;
    await pauseIfDue();
  }
  expect(sleep.mock.calls).toEqual([[12], [12]]);
});

it('limits the read model lag of an import only while users are being served', async () => {
  const clock = createManualClock();
  const throttle = createThrottle(clock);
  const caughtUp = createCaughtUp({ readModel: { position: async () => null }, clock });
  const at = (commit: number) => ({ logId: 'log' as LogId, commit, index: 0 });
  let sent = 0;
  const sendAll: CommandClient['sendAll'] = async () => [{ outcome: 'accepted', position: at(++sent) } as CommandReply];
  const commands = throttledCommands({ commands: { sendAll } as CommandClient, readSide: { caughtUp }, throttle, clock });
  const send = () => Promise.all(Array.from({ length: 500 }, () => commands.sendAll('user' as UserId, [{} as CommandRequest])));
  await send();

  sent = 0;
  throttle.recordServed(1);
  const sending = send();
  expect(sent).toBe(throttledUsersMax);
  await clock.advance(500);
  expect(sent).toBe(throttledLagMax + throttledUsersMax);
  caughtUp.advanced('network', at(500));
  await clock.advance(500);
  expect(await sending).toHaveLength(500);
  caughtUp.close();
});

it('pauses an import longer after a batch than after one command, even if the reply was immediate', async () => {
  const sleep = vi.fn<(ms: number) => Promise<void>>(async () => undefined);
  const sendAll: CommandClient['sendAll'] = async (_, requests) => requests.map(() => ({ outcome: 'accepted' }) as CommandReply);
  const commands = throttledCommands({
    commands: { sendAll } as CommandClient,
    readSide: undefined,
    throttle: { isThrottling: () => true, pauseMsAfter: (ms) => 60 * ms },
    clock: { ...createManualClock(), sleep },
  });
  for (const more of [0, 2, 3])
    await commands.sendAll('user' as UserId, [{} as CommandRequest, ...Array<CommandRequest>(more).fill({} as CommandRequest)]);
  expect(sleep.mock.calls.map(([ms]) => ms)).toEqual([80, 240, 240]);
});

it("reduces an import's batch size once users are being served", async () => {
  const clock = createManualClock();
  const throttle = createThrottle(clock);
  const sizes: number[] = [];
  const sendAll: CommandClient['sendAll'] = async (_, requests) => {
    sizes.push(requests.length);
    throttle.recordServed(1);
    return requests.map(() => ({ outcome: 'accepted' }) as CommandReply);
  };
  async function* items() {
    yield Array<CommandRequest>(73).fill({} as CommandRequest);
  }
  await runPhase(
    { name: 'posts', total: 73, items: items(), userOf: () => 1, toCommand: (request) => request },
    {
      commands: { sendAll },
      clock,
      throttle,
      signal: new AbortController().signal,
      idOf: () => 'user' as UserId,
      inactiveUsers: createInactiveUsers(),
      inFlightMax: 100,
      report: () => undefined,
    },
  );
  expect(sizes).toEqual([64, 4, 4, 1]);
});

it('syncs a backup while writing it, and fails if a sync fails', async () => {
  const clock = createManualClock();
  const sync = vi.fn<() => Promise<void>>(async () => undefined);
  const written = syncWhileWriting(clock.sleep(1_000), sync, clock).catch(String);
  await clock.advance(500);
  expect(sync.mock.calls.length).toBeGreaterThan(5);
  sync.mockRejectedValueOnce(new Error('EIO'));
  await clock.advance(500);
  expect(await written).toContain('EIO');
});
