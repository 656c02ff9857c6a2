import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { heartbeatMessage, type Generations, type Heartbeat } from '../../../src/actors/cluster/heartbeat.ts';
import { checkVersion, NodeOutdated } from '../../../src/actors/cluster/check-version.ts';
import { startMembership, heartbeatMs } from '../../../src/actors/cluster/membership.ts';
import { oldestSupported } from '../../../src/actors/cluster/oldest-supported.ts';
import { assertNoUnsupportedNode, reportUnsupportedNodes } from '../../../src/actors/cluster/unsupported-nodes.ts';
import type { Clock } from '../../../src/platform/clock.ts';
import { limits } from '../../../src/config/limits.ts';
import type { Node as RunningNode } from '../../../src/node/node.ts';
import { assertNoObstacle } from '../../../src/operations/erase/preconditions.ts';
import { createMetrics } from '../../../src/platform/metrics.ts';
import { silentLogger } from '../../../src/platform/logger.ts';
import { createLocalTransport } from '../../../src/transport/local-transport.ts';
import { membersSubject, shardCount } from '../../../src/transport/subjects.ts';
import type { Message, Transport } from '../../../src/transport/transport.ts';
import { createSimulatedClock } from '../../simulation/simulated-clock.ts';

const settleMs = 50;
/** The versions of a node that is this many releases newer than the oldest supported one. */
const versions = (releases: number): Generations => ({
  events: oldestSupported.events + releases,
  messages: oldestSupported.messages + releases,
});
const allShards = Array.from({ length: shardCount }, (_, shard) => shard);

/** Runs nodes in one process. Each has its own clock, and can be partitioned in either direction. */
function createCluster() {
  const clock = createSimulatedClock();
  const transport = createLocalTransport({ clock });
  onTestFinished(() => transport.close());

  async function join(
    id: string,
    options: { roles?: string[]; understands?: Generations; skewMs?: number; serves?: boolean; alone?: boolean } = {},
  ) {
    const cut = { sends: true, receives: true };
    const connection = { losses: 0 };
    const skewMs = options.skewMs ?? 0;
    const nodeClock: Clock = { ...clock, now: () => clock.now() + skewMs, monotonicMs: () => clock.monotonicMs() + 3 * skewMs };
    const nodeTransport: Transport = {
      ...transport,
      name: options.alone ? transport.name : 'between nodes',
      losses: () => connection.losses,
      publish: (subject, message) => void (cut.sends && transport.publish(subject, message)),
      subscribe: (subject, handler) => transport.subscribe(subject, (message, on) => void (cut.receives && handler(message, on))),
    };
    const metrics = createMetrics();
    const load = { activeActors: 0, commandsCompleted: 0 };
    const membership = await startMembership({
      transport: nodeTransport,
      space: 's',
      node: { id, roles: options.roles ?? ['actors'], startedAt: 7 },
      understands: options.understands ?? versions(0),
      clock: nodeClock,
      logger: silentLogger,
      metrics,
      getActorStats: () => load,
    });
    onTestFinished(() => membership.stop());
    if (options.serves ?? true) membership.serve();
    return { membership, cut, connection, load, metrics, clock: nodeClock };
  }

  const sendHeartbeat = (body: Partial<Heartbeat> & { id: string }, message?: Partial<Message>) =>
    transport.publish(membersSubject('s'), {
      ...heartbeatMessage({
        roles: ['actors'],
        startedAt: 1,
        seq: 1,
        phase: 'serving',
        deaf: false,
        losses: 0,
        clocks: { monotonicMs: 0, wallMs: 0 },
        understands: versions(0),
        run: null,
        activeActors: 0,
        commandsPerSecond: 0,
        ...body,
      }),
      ...message,
    });
  return { clock, transport, join, sendHeartbeat };
}

type Node = Awaited<ReturnType<ReturnType<typeof createCluster>['join']>>;
const ownersSeenBy = ({ membership }: Node) => new Set(allShards.map((shard) => membership.ownerOf(shard)?.id));
const sharesOf = (...nodes: Node[]) => nodes.map(({ membership }) => allShards.filter((shard) => membership.owns(shard)).length);
const namesSeenBy = ({ membership }: Node) =>
  membership
    .members()
    .map(({ id }) => id)
    .toSorted();

describe('membership', () => {
  test('a new node and the existing nodes discover each other immediately', async () => {
    const { clock, join } = createCluster();
    const first = await join('a');
    const second = await join('b');
    await clock.advance(100);
    const gateway = await join('g', { roles: ['gateway'] });
    await clock.advance(settleMs);
    for (const node of [first, second, gateway]) expect(namesSeenBy(node)).toEqual(['a', 'b', 'g']);
    expect(ownersSeenBy(gateway)).toEqual(new Set(['a', 'b']));
    expect(sharesOf(first, second, gateway).reduce((sum, share) => sum + share)).toBe(shardCount);
    expect(gateway.membership.owns(0)).toBe(false);
  });

  test('a node gets no shard before it serves', async () => {
    const { clock, join } = createCluster();
    const first = await join('a');
    const second = await join('b', { serves: false });
    await clock.advance(settleMs);
    expect(ownersSeenBy(first)).toEqual(new Set(['a']));
    second.membership.serve();
    await clock.advance(settleMs);
    expect(ownersSeenBy(first)).toEqual(new Set(['a', 'b']));
  });

  test('a leaving node gives up its shards, and is removed when it stops', async () => {
    const { clock, join } = createCluster();
    const first = await join('a');
    const second = await join('b');
    await clock.advance(settleMs);
    second.membership.leave();
    second.membership.serve();
    await clock.advance(settleMs);
    expect(sharesOf(first, second)).toEqual([shardCount, 0]);
    expect(first.membership.members()).toMatchObject([{ id: 'a' }, { id: 'b', phase: 'leaving', shards: [] }]);
    await second.membership.stop();
    await clock.advance(settleMs);
    expect(namesSeenBy(first)).toEqual(['a']);
  });

  test('a silent node is declared dead within two seconds, but only after several missed heartbeats', async () => {
    const { clock, join } = createCluster();
    const first = await join('a');
    const second = await join('b');
    await clock.advance(10_000);
    second.cut.sends = false;
    await clock.advance(2 * heartbeatMs);
    expect(namesSeenBy(first)).toEqual(['a', 'b']);
    await clock.advance(2_000 - 2 * heartbeatMs);
    expect(namesSeenBy(first)).toEqual(['a']);
    expect(first.membership.isReachable('b')).toBe(false);
    expect(sharesOf(first)).toEqual([shardCount]);
    second.cut.sends = true;
    await clock.advance(heartbeatMs + settleMs);
    expect(ownersSeenBy(first)).toEqual(new Set(['a', 'b']));
  });

  test('tolerates minutes of clock skew', async () => {
    const { clock, join } = createCluster();
    const nodes = [await join('a'), await join('b', { skewMs: 300_000 }), await join('c', { skewMs: -300_000 })];
    await clock.advance(60_000);
    for (const node of nodes) {
      expect(namesSeenBy(node)).toEqual(['a', 'b', 'c']);
      const seen = node.membership.members().map(({ lastSeenAt }) => node.clock.now() - lastSeenAt);
      expect(Math.max(...seen)).toBeLessThanOrEqual(heartbeatMs);
    }
  });

  test('notifies listeners only when the membership changes', async () => {
    const { clock, join } = createCluster();
    const first = await join('a');
    await clock.advance(settleMs);
    let changes = 0;
    const stop = first.membership.onChange(() => changes++);
    const next = first.membership.nextChange();
    await clock.advance(10_000);
    expect(changes).toBe(0);
    expect(next.aborted).toBe(false);
    const second = await join('b', { serves: false });
    await clock.advance(10_000);
    expect(changes).toBe(1);
    expect(next.aborted).toBe(true);
    stop();
    second.membership.serve();
    await clock.advance(settleMs);
    expect(changes).toBe(1);
  });
});

describe('a node that has lost its connection', () => {
  test('reports it in its next heartbeat, which counts as a change because in-flight requests are lost', async () => {
    const { clock, join } = createCluster();
    const first = await join('a');
    const second = await join('b');
    await clock.advance(5_000);
    let changes = 0;
    first.membership.onChange(() => changes++);
    second.connection.losses = 1;
    await clock.advance(heartbeatMs + settleMs);
    expect(changes).toBe(1);
    expect(first.membership.disconnectCount('b')).toBe(1);
    // A node learns of its own disconnects from its transport, so this count must not fail its later requests.
    expect(second.membership.disconnectCount('b')).toBe(0);
    expect(first.membership.isReachable('b')).toBe(true);
  });

  test('reports no disconnects if it runs an older version', async () => {
    const { clock, join, sendHeartbeat } = createCluster();
    const first = await join('a');
    sendHeartbeat({ id: 'old', losses: undefined! });
    await clock.advance(settleMs);
    expect(namesSeenBy(first)).toEqual(['a', 'old']);
    expect(first.membership.disconnectCount('old')).toBe(0);
  });
});

describe('a node that does not receive its own heartbeats', () => {
  test.each([
    ['can neither send nor receive', { sends: false, receives: false }],
    ['cannot receive', { sends: true, receives: false }],
    ['cannot send', { sends: false, receives: true }],
  ])('owns no shards, declares no peer dead, and recovers automatically if it %s', async (_what, cut) => {
    const { clock, join } = createCluster();
    const first = await join('a');
    const second = await join('b');
    await clock.advance(5_000);
    Object.assign(second.cut, cut);
    await clock.advance(5_000);
    expect(sharesOf(first, second)).toEqual([shardCount, 0]);
    expect(namesSeenBy(second)).toEqual(['a', 'b']);
    Object.assign(second.cut, { sends: true, receives: true });
    await clock.advance(heartbeatMs + settleMs);
    expect(ownersSeenBy(first)).toEqual(new Set(['a', 'b']));
    expect(ownersSeenBy(second)).toEqual(new Set(['a', 'b']));
    expect(sharesOf(first, second).every((share) => share > 0)).toBe(true);
  });

  test('detects this without waiting for a timer, as after a process pause', async () => {
    const { clock, join } = createCluster();
    let late = 0;
    const node = await join('a');
    await clock.advance(settleMs);
    expect(node.membership.owns(1)).toBe(true);
    const real = node.clock.monotonicMs;
    Object.assign(node.clock, { monotonicMs: () => real() + late });
    late = limits.memberSilentMs + heartbeatMs;
    expect(node.membership.owns(1)).toBe(false);
  });

  test('is not partitioned if it has no network, however long it was busy', async () => {
    const { clock, join } = createCluster();
    const node = await join('a', { alone: true });
    await clock.advance(settleMs);
    const real = node.clock.monotonicMs;
    Object.assign(node.clock, { monotonicMs: () => real() + 60_000 });
    expect([node.membership.isPartitioned(), node.membership.owns(1)]).toEqual([false, true]);
  });
});

describe('the formats that the whole cluster supports', () => {
  test('are those of the oldest node, or the minimum until all nodes have had time to report', async () => {
    const { clock, join } = createCluster();
    const first = await join('a', { understands: versions(2) });
    expect(first.membership.supportedVersions()).toEqual(versions(0));
    await clock.advance(2_000);
    expect(first.membership.supportedVersions()).toEqual(versions(2));
    const old = await join('g', { roles: ['gateway'], understands: versions(1) });
    await clock.advance(settleMs);
    expect(first.membership.supportedVersions()).toEqual(versions(1));
    await old.membership.stop();
    await clock.advance(settleMs);
    expect(first.membership.supportedVersions()).toEqual(versions(2));
    first.cut.receives = false;
    await clock.advance(5_000);
    expect(first.membership.supportedVersions()).toEqual(versions(0));
  });

  test('include the lowest tables version, or none if a node does not report one', async () => {
    const { clock, join } = createCluster();
    const { membership } = await join('a', { understands: { ...versions(2), tables: 5 } });
    await clock.advance(2_000);
    expect(membership.supportedVersions().tables).toBe(5);
    await join('b', { roles: ['gateway'], understands: { ...versions(2), tables: 4 } });
    await clock.advance(settleMs);
    expect(membership.supportedVersions().tables).toBe(4);
    await join('c', { roles: ['gateway'], understands: versions(2) });
    await clock.advance(settleMs);
    expect(membership.supportedVersions().tables).toBeUndefined();
  });

  test('are not lowered by an unsupported node', async () => {
    const { clock, join } = createCluster();
    const { membership } = await join('a');
    await join('job', { roles: [], understands: versions(-1) });
    await clock.advance(2_000);
    expect(membership.supportedVersions()).toEqual(versions(0));
  });

  test('are known immediately on a standalone node', async () => {
    const { join } = createCluster();
    const only = await join('a', { alone: true, understands: versions(2) });
    expect(only.membership.supportedVersions()).toEqual(versions(2));
  });
});

describe('an incoming heartbeat', () => {
  test('is counted and ignored if it is malformed', async () => {
    const { clock, join, sendHeartbeat } = createCluster();
    const node = await join('a');
    sendHeartbeat({ id: 'b' }, { type: 'Drum' });
    sendHeartbeat({ id: 'b' }, { format: 2 });
    sendHeartbeat({ id: 'b' }, { body: null });
    sendHeartbeat({ id: 'not a token' });
    sendHeartbeat({ id: 'b', clocks: 'now' as never });
    for (const invalid of [0, -1, 1.5]) {
      sendHeartbeat({ id: 'b', understands: { events: 1, messages: invalid } });
      sendHeartbeat({ id: 'b', understands: { events: invalid, messages: 1 } });
    }
    const numbers = ['startedAt', 'seq', 'losses', 'activeActors', 'commandsPerSecond'];
    const others = ['roles', 'phase', 'deaf', 'run', 'understands'];
    for (const field of [...numbers, ...others]) sendHeartbeat({ id: 'b', [field]: { none: true } });
    for (const clocks of [{ monotonicMs: 1 }, { wallMs: 1 }]) sendHeartbeat({ id: 'b', clocks: clocks as never });
    await clock.advance(settleMs);
    expect(namesSeenBy(node)).toEqual(['a']);
    expect((await node.metrics.malformedMessages.get()).values[0]?.value).toBe(23);
  });

  test('may contain unknown fields from a newer version', async () => {
    const { clock, join, sendHeartbeat } = createCluster();
    const node = await join('a');
    sendHeartbeat({ id: 'b', mood: 'fine' } as never);
    await clock.advance(settleMs);
    expect(namesSeenBy(node)).toEqual(['a', 'b']);
  });

  test('is ignored if it arrives out of order', async () => {
    const { clock, join, sendHeartbeat } = createCluster();
    const node = await join('a');
    sendHeartbeat({ id: 'b', seq: 2, phase: 'leaving' });
    sendHeartbeat({ id: 'b', seq: 1, phase: 'serving' });
    await clock.advance(settleMs);
    expect(ownersSeenBy(node)).toEqual(new Set(['a']));
  });

  test('is ignored once the member limit is reached', async () => {
    const { clock, join, sendHeartbeat } = createCluster();
    const node = await join('a');
    for (let n = 0; n < limits.membersMax + 5; n++) sendHeartbeat({ id: `n${n}` });
    await clock.advance(settleMs);
    expect(node.membership.members()).toHaveLength(limits.membersMax);
  });
});

test('heartbeats report active actors and the command rate since the last heartbeat', async () => {
  const { clock, join } = createCluster();
  const first = await join('a');
  const second = await join('b');
  await clock.advance(10 * heartbeatMs);
  Object.assign(second.load, { activeActors: 5, commandsCompleted: 1_000 });
  await clock.advance(heartbeatMs);
  const seen = first.membership.members().find(({ id }) => id === 'b');
  expect(seen).toMatchObject({ activeActors: 5, roles: ['actors'], startedAt: 7 });
  expect(seen!.commandsPerSecond).toBeCloseTo(1_000 / (heartbeatMs / 1_000), -2);
  await clock.advance(2 * heartbeatMs);
  expect(first.membership.members().find(({ id }) => id === 'b')).toMatchObject({ commandsPerSecond: 0 });
});

describe('a node that is older than the previous release', () => {
  /** Returns the error with which a starting node refuses to join, if any. */
  async function check({ clock }: ReturnType<typeof createCluster>, { membership }: Node): Promise<string | undefined> {
    await clock.advance(settleMs);
    const checking = assertNoUnsupportedNode(membership, clock).then(() => undefined, String);
    await clock.advance(2 * limits.memberSilentMs);
    return checking;
  }

  test.each([{ events: oldestSupported.events - 1 }, { messages: oldestSupported.messages - 1 }])(
    'keeps this version from joining, and is named: %j',
    async (older) => {
      const cluster = createCluster();
      await cluster.join('previous');
      await cluster.join('old', { understands: { ...versions(0), ...older } });
      await cluster.join('old-job', { roles: [], understands: versions(-1) });
      expect(await check(cluster, await cluster.join('new', { serves: false }))).toMatch(/is running on old, old-job, .*Stop all nodes/);
    },
  );

  test('does not count if it has just been killed', async () => {
    const cluster = createCluster();
    const starting = await cluster.join('new', { serves: false });
    cluster.sendHeartbeat({ id: 'old', understands: versions(-1) });
    await cluster.clock.advance(1);
    expect(namesSeenBy(starting)).toContain('old');
    expect(await check(cluster, starting)).toBeUndefined();
  });

  test('blocks an erasure, which it could not follow', async () => {
    const { clock, join } = createCluster();
    const { membership } = await join('new');
    await join('old', { understands: versions(-1) });
    await clock.advance(settleMs);
    const blocked = { code: 'ERASURE_BLOCKED', message: expect.stringContaining('is running on old') };
    await expect(assertNoObstacle({ membership } as RunningNode)).rejects.toMatchObject(blocked);
  });

  test('is reported once if it joins later', async () => {
    const { clock, join } = createCluster();
    const error = vi.fn<(fields: object, message: string) => void>();
    reportUnsupportedNodes((await join('new')).membership, { ...silentLogger, error });
    const old = await join('old', { understands: versions(-1), serves: false });
    await clock.advance(settleMs);
    expect(error, 'it may yet refuse to start').not.toHaveBeenCalled();
    old.membership.serve();
    await join('other');
    await clock.advance(2_000);
    expect(error.mock.calls).toEqual([[{}, expect.stringMatching(/is running on old, .*Stop every such node/)]]);
  });
});

test('an older node cannot join a cluster that may have written formats it cannot read', async () => {
  const cluster = createCluster();
  const old = { events: 1, messages: 1 };
  const { membership } = await cluster.join('a', { understands: old });
  expect(() => checkVersion(membership, old), 'it is alone').not.toThrow();
  await cluster.join('job', { roles: [], understands: { events: 2, messages: 2 } });
  await cluster.clock.advance(settleMs);
  expect(() => checkVersion(membership, old), 'a job writes nothing').not.toThrow();
  const b = await cluster.join('b', { understands: { events: 2, messages: 2 } });
  await cluster.clock.advance(settleMs);
  expect(() => checkVersion(membership, old)).toThrow(NodeOutdated);
  expect(() => checkVersion(b.membership, { events: 2, messages: 2 })).not.toThrow();
  const c = await cluster.join('c', { understands: old, serves: false });
  await cluster.clock.advance(settleMs);
  expect(() => checkVersion(membership, old), 'the other old node is still joining').toThrow(NodeOutdated);
  c.membership.serve();
  await cluster.clock.advance(settleMs);
  expect(() => checkVersion(membership, old), 'another old node is serving').not.toThrow();
});
