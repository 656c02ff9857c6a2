import { eventually } from '../../test/support/wait-for.ts';
import { startActorNode, type ActorNode } from '../actor-node.ts';
import { startChild, type Child } from '../calls.ts';
import type { ClusterClientCalls } from '../cluster-client.ts';
import { cpuSecondsOf } from '../cpu.ts';
import { atMost, type Result } from '../harness.ts';
import { comparisonResult } from '../measure/results.ts';
import { cpuMicrosOf, measureSides, type Side } from '../measure/sides.ts';
import type { Testbed } from '../testbed.ts';

interface System {
  readonly client: Child<ClusterClientCalls>;
  readonly nodes: ActorNode[];
}

/**
 * Compares the total actor CPU per command with two nodes and with one. Both systems share the NATS servers and are measured alternately,
 * because the machine's speed drifts.
 */
export async function measureClusterCpu(
  testbed: Testbed,
  servers: readonly string[],
  env: Readonly<Record<string, string>>,
): Promise<Result> {
  const { users, commands, inFlight } = testbed.sizes.cluster;
  const systems: System[] = [];
  const start = async (count: number): Promise<System> => {
    const space = `cpu-${count}`;
    const system: System = { client: startChild(new URL('../cluster-client.ts', import.meta.url)), nodes: [] };
    systems.push(system);
    const starting = Array.from({ length: count }, async () => system.nodes.push(await startActorNode({ ...env, STARLING_SPACE: space })));
    await Promise.all(starting);
    await system.client.call('connect', { servers, space, replicas: Number(env['STARLING_LOG_REPLICAS']) });
    await waitForNodes(system.client, count);
    await system.client.call('register', { count: users });
    return system;
  };
  const sideOf = ({ client, nodes }: System): Side => {
    // Each node gets the same number of commands, so that all are optimized equally fast.
    const run = () => client.call('commands', { count: commands * nodes.length, limit: inFlight });
    return { server: { cpuSeconds: () => cpuSecondsOf(...nodes.map(({ pid }) => pid)) }, run };
  };
  try {
    testbed.progress('cluster: CPU of one and of two actor nodes');
    const [one, two] = await Promise.all([start(1), start(2)]);
    return comparisonResult(
      {
        scenario: 'cluster',
        title: 'CPU per command with 2 actor nodes vs. 1',
        target: atMost(1.15),
        unit: 'µs',
        baselineDescription: 'the same with 1 actor node',
      },
      await measureSides(testbed.sizes.schedule, { baseline: sideOf(one), subject: sideOf(two) }),
      cpuMicrosOf,
    );
  } finally {
    for (const { client, nodes } of systems) {
      await client.stop();
      for (const node of nodes) await node.stop();
    }
  }
}

/** Waits until the client sees this many actor nodes. */
export async function waitForNodes(client: Child<ClusterClientCalls>, nodes: number): Promise<void> {
  await eventually(async () => (await client.call('actorNodes', undefined)) === nodes, `${nodes} actor nodes serve`);
}
