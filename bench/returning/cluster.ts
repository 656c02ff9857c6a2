import { join } from 'node:path';
import { nodeOptions } from '../../src/operations/cluster/node-options.ts';
import { startNatsCluster } from '../../test/support/nats-cluster.ts';
import { startChild, type Child } from '../calls.ts';
import { cpuSecondsOf } from '../cpu.ts';
import { writeHistory } from '../generated-network.ts';
import { untilIdle, type Server } from '../measure/server.ts';
import { startPostgres } from '../postgres.ts';
import { descendantsOf } from '../processes.ts';
import type { System, Testbed } from '../testbed.ts';
import type { ActorCalls } from './actor-process.ts';
import { historyOf } from './history.ts';

export interface Cost {
  /** Of all servers. */
  readonly cpuSeconds: number;
  readonly actorCpuSeconds: number;
  /** Those that Starling's nodes sent or received. */
  readonly messages: number;
}

export interface Cluster {
  /** The node with the gateway and the projections. */
  readonly system: System;
  startActors(): Promise<void>;
  /** Shuts the actor node down in an orderly way, which evicts all actors. */
  stopActors(): Promise<void>;
  /** Waits until the projections have caught up and all servers are idle. */
  settle(): Promise<void>;
  /** Returns the cost of the work, until the cluster has settled again. */
  measure(work: () => Promise<unknown>): Promise<Cost>;
}

const space = 'returning';
const replicas = 3;
const idleWithinMs = 2_000;

/** Runs `use` with three NATS servers, PostgreSQL, an actor node, and a node for everything else. The log contains the users' histories. */
export async function withCluster<T>(testbed: Testbed, eventsByUser: readonly number[], use: (cluster: Cluster) => Promise<T>): Promise<T> {
  const stops: (() => Promise<void>)[] = [];
  try {
    const nats = await startNatsCluster();
    stops.push(() => nats.remove());
    testbed.progress('returning: writing the histories');
    const log = { engine: 'jetstream', space, servers: nats.urls, files: {}, replicas } as const;
    await writeHistory(log, eventsByUser.length, 1, historyOf(eventsByUser));
    testbed.progress('returning: starting the nodes');
    const postgres = await startPostgres(join(testbed.folder, 'returning-postgres'));
    stops.push(() => postgres.stop());
    const env = {
      NATS_URL: nats.urls.join(','),
      STARLING_LOG: 'jetstream',
      STARLING_LOG_REPLICAS: String(replicas),
      STARLING_SPACE: space,
    };
    const actors: Child<ActorCalls> = startChild(new URL('actor-process.ts', import.meta.url), { nodeOptions });
    stops.push(() => actors.stop());
    const startActors = () => actors.call('start', { directory: join(testbed.folder, 'returning-actors'), env });
    await startActors();
    const { user, database, host } = postgres.connection;
    const system = await testbed.startSystem('returning', {
      ...env,
      STARLING_ROLES: 'gateway,projections',
      DATABASE_URL: `postgresql://${user}@${encodeURIComponent(host)}/${database}`,
    });
    stops.push(() => system.stop());

    await system.settle();

    const natsPids = descendantsOf(process.pid).flatMap(({ name, pid }) => (name.startsWith('nats-server') ? pid : []));
    const all: Server = { cpuSeconds: () => cpuSecondsOf(...natsPids, postgres.pid()!, actors.pid, system.pid) };
    const settle = async () => {
      await system.caughtUp();
      await untilIdle([all], idleWithinMs);
    };
    return await use({
      system,
      startActors,
      stopActors: () => actors.call('stop', undefined),
      settle,
      async measure(work) {
        const [messages, cpu, actorCpu] = [await nats.clientMessages(), all.cpuSeconds(), cpuSecondsOf(actors.pid)];
        await work();
        await settle();
        return {
          cpuSeconds: all.cpuSeconds() - cpu,
          actorCpuSeconds: cpuSecondsOf(actors.pid) - actorCpu,
          messages: (await nats.clientMessages()) - messages,
        };
      },
    });
  } finally {
    for (const stop of stops.toReversed()) await stop();
  }
}
