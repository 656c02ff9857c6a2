import { startNatsCluster, type NatsCluster } from '../../test/support/nats-cluster.ts';
import { startActorNode, type ActorNode } from '../actor-node.ts';
import { startChild, type Child } from '../calls.ts';
import type { ClusterClientCalls } from '../cluster-client.ts';
import { cpuSecondsOf } from '../cpu.ts';
import type { EchoCalls } from '../echo-process.ts';
import { atLeast, atMost, spreadOf, type Result } from '../harness.ts';
import { comparisonResult } from '../measure/results.ts';
import type { Server } from '../measure/server.ts';
import { measureSides, type Work } from '../measure/sides.ts';
import { descendantsOf } from '../processes.ts';
import type { Testbed } from '../testbed.ts';
import { measureClusterCpu, waitForNodes } from './cluster-cpu.ts';
import { measureClusterReplay } from './cluster-replay.ts';

const space = 'bench';
const replicas = 3;
/** The mean stream length in the real data. Actors have to reload their streams when a node joins. */
const commitsPerUser = 9;

/** Three NATS servers on this machine, and a log of three replicas. */
export async function* measureCluster(testbed: Testbed): AsyncGenerator<Result> {
  testbed.progress('cluster: three NATS servers');
  const servers = await startNatsCluster();
  const settings = { NATS_URL: servers.urls.join(','), STARLING_LOG: 'jetstream', STARLING_LOG_REPLICAS: String(replicas) };
  try {
    yield* measureCommands(testbed, servers, { ...settings, STARLING_SPACE: space });
    yield measureClusterCpu(testbed, servers.urls, settings);
    yield measureClusterReplay(testbed, { ...settings, STARLING_SPACE: 'replay' });
  } finally {
    await servers.remove();
  }
}

/** Compares commands to actor nodes with raw NATS operations, using the same servers, library and client process. */
async function* measureCommands(testbed: Testbed, servers: NatsCluster, env: Readonly<Record<string, string>>): AsyncGenerator<Result> {
  const { users, commands, inFlight, roundTrips, steadyPerSecond, steadyMs } = testbed.sizes.cluster;
  const nodes: ActorNode[] = [];
  const client: Child<ClusterClientCalls> = startChild(new URL('../cluster-client.ts', import.meta.url));
  const echo: Child<EchoCalls> = startChild(new URL('../echo-process.ts', import.meta.url));
  const join = async (): Promise<ActorNode> => {
    const node = await startActorNode(env);
    nodes.push(node);
    return node;
  };
  const natsPids = descendantsOf(process.pid).flatMap(({ name, pid }) => (name.startsWith('nats-server') ? pid : []));
  // The client counts as a server, because it does the work of a gateway or a projector.
  const server: Server = { cpuSeconds: () => cpuSecondsOf(...natsPids, client.pid, echo.pid, nodes[0]!.pid) };
  const compare = <Done extends Work>(baseline: () => Promise<Done>, subject: () => Promise<Done>) =>
    measureSides(testbed.sizes.schedule, { baseline: { server, run: baseline }, subject: { server, run: subject } });
  try {
    testbed.progress('cluster: one actor node');
    await join();
    await client.call('connect', { servers: servers.urls, space, replicas });
    await echo.call('serve', { servers: servers.urls, subject: 'bench.echo' });
    await client.call('register', { count: users });
    await client.call('commands', { count: users * (commitsPerUser - 1), limit: inFlight });

    testbed.progress('cluster: a node joins under load');
    const [steady, temporaryNode] = await Promise.all([client.call('steady', { perSecond: steadyPerSecond, forMs: steadyMs }), join()]);
    const failed = Object.entries(steady.outcomes).filter(([outcome]) => outcome !== 'accepted');
    const notes = failed.map(([outcome, count]) => `${count} commands were ${outcome}`);
    yield {
      scenario: 'cluster',
      title: `commands that failed while a node joined, of ${Math.round((steadyPerSecond * steadyMs) / 1_000)}`,
      measured: spreadOf([failed.reduce((sum, [, count]) => sum + count, 0)]),
      unit: 'commands',
      target: atMost(0),
      notes,
    };
    yield {
      scenario: 'cluster',
      title: 'p99 of commands while a node joined',
      measured: spreadOf([steady.latencyMs.p99]),
      unit: 'ms',
      target: atMost(500),
      latencyMs: steady.latencyMs,
      notes: [],
    };
    await waitForNodes(client, 2);
    await temporaryNode.stop();
    await waitForNodes(client, 1);

    testbed.progress('cluster: commands and publishes in turn');
    yield comparisonResult(
      {
        scenario: 'cluster',
        title: `commands over NATS, JetStream log, ${inFlight} in flight, 1 actor node`,
        target: atLeast(0.4),
        unit: 'commands/s',
        baselineDescription: 'asynchronous JetStream publishes with expected sequence from one bare client, at the same concurrency',
      },
      await compare(
        () => client.call('publishes', { count: commands, limit: inFlight, subjects: users }),
        () => client.call('commands', { count: commands, limit: inFlight }),
      ),
    );
    testbed.progress('cluster: reading the log');
    yield comparisonResult(
      {
        scenario: 'cluster',
        title: 'reading the log from JetStream, decoded and checked',
        target: atLeast(0.4),
        unit: 'commits/s',
        baselineDescription: 'a bare consumer that reads the same stream',
      },
      await compare(
        () => client.call('bareRead', { stream: `STARLING_${space}` }),
        () => client.call('logRead', undefined),
      ),
    );
    testbed.progress('cluster: round trips in turn');
    yield comparisonResult(
      {
        scenario: 'cluster',
        title: 'round trip of one command at low load',
        target: atMost(1.5),
        unit: 'ms',
        baselineDescription: 'a bare NATS request and a bare synchronous publish, one after the other',
      },
      await compare(
        () => client.call('bareRoundTrip', { count: roundTrips, subject: 'bench.echo' }),
        () => client.call('roundTrip', { count: roundTrips }),
      ),
      ({ medianMs }) => medianMs,
    );
  } finally {
    await Promise.all([client.stop(), echo.stop()]);
    for (const node of nodes) await node.stop();
  }
}
