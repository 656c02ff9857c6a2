import { expect, onTestFinished, test } from 'vitest';
import type { LogId } from '../../../src/events/ids.ts';
import { announceWaiters, watchWaiters } from '../../../src/node/projection-waiters.ts';
import { createCaughtUp } from '../../../src/projections/runner/caught-up.ts';
import { createLocalTransport } from '../../../src/transport/local-transport.ts';
import { createManualClock } from '../../support/manual-clock.ts';

const position = { logId: '00000000-0000-4000-8000-000000000001' as LogId, commit: 1, index: 0 };

async function startTwoProcesses() {
  const clock = createManualClock();
  const ports = { clock, space: 'site', transport: createLocalTransport({ clock }) };
  const gateway = announceWaiters(createCaughtUp({ clock, readModel: { position: async () => null } }), ports);
  const local = createCaughtUp({ clock, readModel: { position: async () => null } });
  const woken: unknown[] = [];
  const projector = await watchWaiters(local, ports, (name) => woken.push(name));
  onTestFinished(async () => {
    gateway.close();
    local.close();
    await ports.transport.close();
  });
  return { clock, gateway, local, projector, woken };
}

test('a projection knows about a waiter in another process for as long as it waits', async () => {
  const { clock, gateway, projector } = await startTwoProcesses();
  const waiting = gateway.waitFor(['network'], position, 500);
  for (let elapsedMs = 0; elapsedMs < 500; elapsedMs += 10) {
    await clock.advance(10);
    expect([projector.hasWaiters('network'), projector.hasWaiters('statistics')]).toEqual([true, false]);
  }
  await clock.advance(100);
  expect(await waiting).toBe(false);
  expect(projector.hasWaiters('network')).toBe(false);
});

test('background work does not shorten the batches of another process', async () => {
  const { clock, gateway, projector } = await startTwoProcesses();
  void gateway.waitFor(['network'], position, 500, true);
  await clock.advance(10);
  expect(projector.hasWaiters('network')).toBe(false);
});

test('a waiter in either process wakes its projection, unless it has a low priority', async () => {
  const { clock, gateway, local, woken } = await startTwoProcesses();
  void local.waitFor(['network'], position, 500, true);
  void local.waitFor(['search'], position, 500);
  void gateway.waitFor(['statistics'], position, 500);
  await clock.advance(1);
  expect(woken).toEqual(['search', 'statistics']);
});
