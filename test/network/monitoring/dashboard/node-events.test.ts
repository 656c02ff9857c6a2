import { expect, test } from 'vitest';
import { NodeEvents, type WatchedNode } from '../../../../src/network/monitoring/dashboard/node-events.ts';
import { createManualClock } from '../../../support/manual-clock.ts';

test('reports nodes that join, stop or become unresponsive', async () => {
  const clock = createManualClock();
  const node = (name: string, pid: number, shards: number): WatchedNode => ({
    id: `${name} ${pid}`,
    name,
    pid,
    lastSeenAt: clock.now(),
    shards: { length: shards },
  });
  let nodes = [node('actors-1', 1, 128), node('actors-2', 2, 128), node('gateway-1', 3, 0)];
  const nodeEvents = new NodeEvents(clock, () => nodes);
  const poll = () => {
    nodeEvents.poll();
    return nodeEvents.latest.splice(0).map(({ text }) => text);
  };
  expect(poll()).toEqual([]);

  nodes = nodes.slice(0, 2);
  expect(poll()).toEqual(['gateway-1 (pid 3) stopped']);

  await clock.advance(2_000);
  nodes = [node('actors-1', 1, 256)];
  expect(poll()).toEqual(['actors-2 (pid 2) stopped responding: its 128 shards are moving to other nodes']);

  nodes = [node('actors-1', 1, 128), node('actors-2', 4, 0)];
  expect(poll()).toEqual(['actors-2 (pid 4) joined']);
  nodes = [node('actors-1', 1, 128), node('actors-2', 4, 128)];
  expect(poll()).toEqual(['actors-2 (pid 4) is serving 128 shards']);
});
