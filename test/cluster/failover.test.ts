import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { findNatsServer } from '../../src/operations/cluster/nats-server-binary.ts';
import { ensureSiteKey } from '../../src/platform/disk/site-key-file.ts';
import { seededRandom, systemRandom } from '../../src/platform/random.ts';
import { startLeaderProbe, type LeaderProbe } from '../support/leader-probe.ts';
import { writeClientRecords } from '../support/client-records.ts';
import { startCluster, type ClusterProcess } from '../support/cluster-process.ts';
import { startCuttableProxy } from '../support/cuttable-proxy.ts';
import { gql, gqlResponse, register } from '../support/graphql-client.ts';
import { startLoad, type Load } from '../support/load.ts';
import { launchStarling, runStarling, startStarling } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';
import { sized, soakMinutes } from '../support/soak.ts';
import { seed } from '../support/seeds.ts';
import { expectTiming } from '../support/timing.ts';

// Injects one fault after another into a cluster of real processes, while clients record every response and subscription event. At the end,
// the records are compared with the log and the read models. STARLING_SEED=n reproduces the random choices. STARLING_SOAK_MINUTES makes the
// faults longer.
//
// A NATS version that is too old for replicas runs as a single server, so that the oldest supported version can be tested too.
const natsServers = 'path' in findNatsServer(process.env) ? 3 : 1;

interface Running {
  readonly cluster: ClusterProcess;
  readonly load: Load;
  /** Clients that lose their connections at random moments and then retry their commands. */
  readonly cut: Load;
  readonly bare: LeaderProbe;
}
let running: Running;
const cleanups: (() => Promise<unknown>)[] = [];
const waitReport: string[] = [];
/** The loads of individual tests, whose records are included in the final check. */
const finished: Load[] = [];

beforeAll(async () => {
  const cluster = await startCluster({ 'nats-servers': natsServers });
  cleanups.push(() => cluster.stop());
  const load = startLoad({ url: cluster.url, seed, clients: 16, subscribers: 6, commandsPerSecond: 40 });
  const cut = startLoad({ url: cluster.url, seed: seed + 1, clients: 4, subscribers: 0, commandsPerSecond: 8, cuts: true });
  cleanups.push(
    () => load.close(),
    () => cut.close(),
  );
  running = { cluster, load, cut, bare: await startLeaderProbe(cluster.natsUrls, 'starling') };
  cleanups.push(() => running.bare.stop());
  await eventually(() => load.answered() > 100, 'the load runs', 60_000);
});

afterAll(async () => {
  // Run every cleanup even if one fails, because a leftover cluster would run forever.
  const failures: unknown[] = [];
  for (const close of cleanups.toReversed()) await close().catch((cause: unknown) => failures.push(cause));
  console.log(`STARLING_SEED=${seed}; longest waits for a response:\n${waitReport.join('\n')}`);
  if (failures.length > 0) throw new AggregateError(failures, 'not everything could be stopped');
});

/** Injects a fault, keeps the load running until latency is back to normal, and records how long clients waited. */
async function survive(
  name: string,
  injectFault: () => Promise<unknown>,
  forMs = aftermathMs,
): Promise<{ waitedMs: number; bareMs: number }> {
  const { load, bare } = running;
  // Three servers tolerate only one failure at a time, so the previous one must be over.
  await bare.inSync();
  await waitForNormalLatency();
  load.longestWaitMs();
  bare.longestWaitMs();
  await injectFault();
  const before = load.answered();
  const over = performance.now() + forMs;
  await eventually(() => performance.now() > over && load.answered() > before + 20, `the load continues after: ${name}`, 60_000).catch(
    (cause: unknown) => {
      // Print diagnostics while the cluster still exists: whether the log also stalled for a plain NATS client, and the nodes' output.
      console.log(`a bare publisher waited ${Math.round(bare.longestWaitMs())} ms\n${running.cluster.output().slice(-20_000)}`);
      throw cause;
    },
  );
  return recordWaits(name, await waitForNormalLatency());
}

/** Waits until latency is back to normal, and returns the longest wait until then. */
async function waitForNormalLatency(): Promise<number> {
  const { load } = running;
  const waitsMs: number[] = [];
  await eventually(
    async () => {
      waitsMs.push(load.longestWaitMs());
      const before = load.answered();
      await eventually(() => load.answered() > before + 20, 'answers', 30_000);
      waitsMs.push(load.longestWaitMs());
      return waitsMs.at(-1)! < normalLatencyMsMax;
    },
    'latency is back to normal',
    60_000,
    100,
  );
  return Math.max(...waitsMs);
}

// A failed node is replaced within 3 s, and losing the leader costs at most 1 s more than it costs a plain NATS client. The rest is
// headroom for running the whole cluster and the load on a few cores.
const nodeFailoverMsMax = 6_000;
const leaderFailoverMsMax = 4_000;
const normalLatencyMsMax = 1_000;
/** Longer than the allowed wait, so that the end of a fault cannot hide a missing failover. */
const faultMs = sized(nodeFailoverMsMax + 1_000, { soak: 15_000 });
/** Long enough for a client that is stuck to stand out. */
const aftermathMs = sized(2 * normalLatencyMsMax, { soak: 12_000 });

async function runLoadFor(forMs: number): Promise<void> {
  const until = performance.now() + forMs;
  await eventually(() => performance.now() > until, `${forMs} ms have passed`, 2 * forMs);
}

/** Freezes a process, which then neither responds nor closes its connections. */
async function freeze(name: string, forMs: number): Promise<void> {
  running.cluster.signal(name, 'SIGSTOP');
  await runLoadFor(forMs).finally(() => running.cluster.signal(name, 'SIGCONT'));
}

/** Records the longest waits since the last call, including requests that are still in flight. */
function recordWaits(name: string, earlierMs = 0): { waitedMs: number; bareMs: number } {
  const waitedMs = Math.max(earlierMs, running.load.longestWaitMs());
  const bareMs = running.bare.longestWaitMs();
  waitReport.push(`  ${name}: ${Math.round(waitedMs)} ms (a bare client of NATS: ${Math.round(bareMs)} ms)`);
  return { waitedMs, bareMs };
}

/** Starts a node that reaches NATS through a proxy, and partitions it for a while under load. `prepare` runs before the partition. */
async function survivePartition(
  name: string,
  args: readonly string[],
  direction: 'to-server' | 'to-client' | 'both',
  prepare: (node: ReturnType<typeof launchStarling>) => Promise<unknown> = async () => undefined,
) {
  const { cluster, load } = running;
  const { hostname: host, port } = new URL(cluster.natsUrls[0]!);
  const proxy = await startCuttableProxy({ host, port: Number(port) });
  const node = launchStarling([...args], { ...cluster.env, NATS_URL: `nats://127.0.0.1:${proxy.port}` });
  try {
    await eventually(() => node.output().includes('is ready'), 'the node has joined', 60_000);
    await prepare(node);
    return await survive(name, async () => {
      proxy.cut(direction);
      const until = performance.now() + faultMs;
      const before = load.answered();
      await eventually(() => performance.now() > until && load.answered() > before + 60, 'others serve its users', 60_000);
      proxy.heal();
    });
  } finally {
    proxy.heal();
    node.child.kill('SIGTERM');
    await node.ended;
    await proxy.close();
  }
}

/** Every gateway of a cluster must have the same site key and media store. */
const gatewayEnv = async ({ env, directory }: ClusterProcess) => ({
  ...env,
  STARLING_SITE_KEY: await ensureSiteKey({ directory }, systemRandom),
  STARLING_MEDIA: join(directory, 'media'),
});

describe(`a cluster loses nothing (STARLING_SEED=${seed})`, () => {
  test('reports its nodes, shard assignments and projection status', async () => {
    const { cluster } = await gql(
      running.cluster.url,
      `{ cluster { nodes { id roles shards activeActors commandsPerSecond startedAt lastSeenAt } shardCount transport eventLog
           projections { name position lagEvents eventsPerSecond rebuilding stoppedBy } } }`,
    );
    const nodes = cluster.nodes as { roles: string[]; shards: number[]; activeActors: number }[];
    const counts = ['gateway', 'actors', 'projections'].map((role) => nodes.filter(({ roles }) => roles.includes(role)).length);
    expect(counts).toEqual([2, 3, 2]);
    const shards = nodes.flatMap((node) => node.shards).toSorted((a, b) => a - b);
    expect(shards).toEqual(Array.from({ length: cluster.shardCount as number }, (_, shard) => shard));
    expect(nodes.reduce((sum, { activeActors }) => sum + activeActors, 0)).toBeGreaterThan(0);
    expect(cluster).toMatchObject({ shardCount: 256, transport: 'nats', eventLog: 'jetstream' });
    expect(cluster.projections).toMatchObject([
      { name: 'network', position: expect.any(String), rebuilding: false, stoppedBy: null },
      { name: 'statistics', position: expect.any(String), rebuilding: false, stoppedBy: null },
      { name: 'search', position: expect.any(String), rebuilding: false, stoppedBy: null },
    ]);
    const status = await runStarling(['status', '--data', join(running.cluster.directory, 'gateway-1')]);
    expect(status, status.output).toMatchObject({
      exitCode: 0,
      output: expect.stringMatching(/actors, \d\d shards, \d+ actors?[\s\S]*network +(?:up to date|\d+ events? behind)/),
    });
  });

  test('reports its status to a command that runs outside the cluster', async () => {
    const { env } = running.cluster;
    const { NATS_URL, DATABASE_URL } = env;
    const [status, json] = await Promise.all([
      runStarling(['status'], { env: { NATS_URL: NATS_URL!, DATABASE_URL: DATABASE_URL! } }),
      runStarling(['status', '--json'], { env }),
    ]);
    expect(status, status.output).toMatchObject({
      exitCode: 0,
      output: expect.stringMatching(/256 of 256[\s\S]*actors, \d\d shards, \d+ actors?[\s\S]*network +(?:up to date|\d+ events? behind)/),
    });
    const { nodes } = JSON.parse(json.output) as { nodes: { roles: string[] }[] };
    expect(nodes.map(({ roles }) => roles.join()).toSorted()).toEqual([
      ...Array.from({ length: 3 }, () => 'actors'),
      ...Array.from({ length: 2 }, () => 'gateway'),
      ...Array.from({ length: 2 }, () => 'projections'),
    ]);
  });

  test.each(['actors-1', 'projections-1', 'gateway-1'])('kill -9 of %s', { tags: 'costly' }, async (name) => {
    const { cluster } = running;
    const before = cluster.pidOf(name);
    const { waitedMs } = await survive(`kill -9 of ${name}`, () => cluster.kill(name), 4_000);
    expectTiming(waitedMs).toBeLessThan(nodeFailoverMsMax);
    await cluster.restarted(name, before);
  });

  test('kill -9 of the NATS server that leads the log', async () => {
    const { cluster, bare } = running;
    const leader = await bare.leader();
    const before = cluster.pidOf(leader);
    const { waitedMs, bareMs } = await survive(`kill -9 of ${leader}, the leader`, () => cluster.kill(leader));
    expectTiming(waitedMs - bareMs).toBeLessThan(leaderFailoverMsMax);
    await cluster.restarted(leader, before);
  });

  test.runIf(natsServers > 1)('kill -9 of a NATS server that does not lead the log, to which nodes are connected', async () => {
    const { cluster, bare } = running;
    const leader = await bare.leader();
    const follower = ['nats-1', 'nats-2', 'nats-3'].find((name) => name !== leader)!;
    const before = cluster.pidOf(follower);
    const { waitedMs } = await survive(`kill -9 of ${follower}, which does not lead`, () => cluster.kill(follower));
    expectTiming(waitedMs).toBeLessThan(nodeFailoverMsMax);
    await cluster.restarted(follower, before);
  });

  test.runIf(natsServers > 1)('the NATS leader freezes, and status reports it', async () => {
    const { cluster, bare } = running;
    const leader = await bare.leader();
    const { waitedMs, bareMs } = await survive(`SIGSTOP of ${leader}, the leader`, async () => {
      cluster.signal(leader, 'SIGSTOP');
      try {
        const status = async () => (await runStarling(['status'], { env: cluster.env })).output;
        const named = new RegExp(`2 of 3 replicas reachable[\\s\\S]*working, with warnings\\n.*start or restart ${leader}`);
        await eventually(async () => named.test(await status()), 'status names the server', 60_000, 500);
      } finally {
        cluster.signal(leader, 'SIGCONT');
      }
    });
    expectTiming(waitedMs - bareMs).toBeLessThan(leaderFailoverMsMax);
  });

  test.runIf(natsServers > 1)(
    'two of three NATS servers freeze: commands get a response before clients time out, and soon fail fast',
    async () => {
      const { cluster, bare } = running;
      const { token } = await register(cluster.url, `hurried_${seed}`);
      const leader = await bare.leader();
      const two = [leader, ...['nats-1', 'nats-2', 'nats-3'].filter((name) => name !== leader).slice(1)];
      const latenciesMs: number[] = [];
      const failsFast = async () => {
        const startedAt = performance.now();
        const document = 'mutation { createPost(input: { text: "hurry" }) { position } }';
        const { errors } = await gqlResponse(cluster.url, document, {}, token);
        latenciesMs.push(performance.now() - startedAt);
        return errors[0]?.extensions?.code === 'OVERLOADED' && latenciesMs.at(-1)! < nodeFailoverMsMax;
      };
      await survive(`SIGSTOP of ${two.join(' and ')}`, async () => {
        for (const name of two) cluster.signal(name, 'SIGSTOP');
        await eventually(failsFast, 'commands fail fast', 60_000).finally(() => {
          for (const name of two) cluster.signal(name, 'SIGCONT');
        });
      });
      expectTiming(Math.max(...latenciesMs)).toBeLessThan(10_000);
    },
  );

  test('kill -9 of PostgreSQL', async () => {
    const { cluster } = running;
    await survive('kill -9 of PostgreSQL', () => cluster.kill('postgresql'));
  });

  test('an actor node freezes while its shards move, and then resumes', async () => {
    const { cluster, load } = running;
    const { waitedMs } = await survive('SIGSTOP of actors-2', async () => {
      cluster.signal('actors-2', 'SIGSTOP');
      const until = performance.now() + faultMs;
      const before = load.answered();
      await eventually(() => performance.now() > until && load.answered() > before + 60, 'others serve its users', 60_000);
      cluster.signal('actors-2', 'SIGCONT');
    });
    expectTiming(waitedMs).toBeLessThan(nodeFailoverMsMax);
  });

  test.each(['to-server', 'to-client', 'both'] as const)(
    'a network partition between an actor node and NATS: %s',
    { tags: 'costly' },
    async (direction) => {
      const { waitedMs } = await survivePartition(`network cut ${direction}`, ['actors'], direction);
      expectTiming(waitedMs).toBeLessThan(nodeFailoverMsMax);
    },
  );

  test('a network partition between an active projection node and NATS', async () => {
    const { cluster } = running;
    const name = 'network cut of an active projection node';
    const { waitedMs } = await survivePartition(name, ['start', '--roles', 'projections'], 'both', async (node) => {
      const others = ['projections-1', 'projections-2'].map((other) => ({ other, before: cluster.pidOf(other) }));
      for (const { other } of others) await cluster.kill(other);
      // It keeps at least one of these when the others return.
      await eventually(() => node.output().includes('took over the projection'), 'it has taken over', 30_000);
      for (const { other, before } of others) await cluster.restarted(other, before);
    });
    expectTiming(waitedMs).toBeLessThan(nodeFailoverMsMax);
  });

  test('a network partition between a gateway and NATS', async () => {
    const { cluster } = running;
    const { hostname: host, port } = new URL(cluster.natsUrls[0]!);
    const proxy = await startCuttableProxy({ host, port: Number(port) });
    const gateway = await startStarling({
      dataDirectory: await tempDir('gateway'),
      args: ['--roles', 'gateway'],
      env: { ...(await gatewayEnv(cluster)), NATS_URL: `nats://127.0.0.1:${proxy.port}` },
    });
    const isReady = async () => (await fetch(`${gateway.url}/readyz`)).ok;
    try {
      const own = startLoad({ url: gateway.url, seed: seed + 2, clients: 4, subscribers: 2, commandsPerSecond: 8 });
      cleanups.push(() => own.close());
      await eventually(() => own.answered() > 20, 'clients are served through the gateway', 60_000);
      const { waitedMs } = await survive('network cut of a gateway for 8 s (clients of the others)', async () => {
        proxy.cut('both');
        const healAt = performance.now() + 8_000;
        await eventually(async () => !(await isReady()), 'the gateway reports that it is not ready', 8_000);
        const { token } = await register(cluster.url, `leaves_${seed}`);
        const isKnown = async () =>
          (await gqlResponse(gateway.url, '{ viewer { handle } }', {}, token)).data?.viewer?.handle === `leaves_${seed}`;
        await eventually(isKnown, 'the gateway still serves reads', 5_000);
        await gql(cluster.url, 'mutation { logout { userErrors { code } } }', {}, token);
        await eventually(async () => !(await isKnown()), 'a session that was ended elsewhere is refused', 1_000);
        await eventually(() => performance.now() > healAt, 'the cut is over', 10_000);
        proxy.heal();
      });
      expectTiming(waitedMs).toBeLessThan(nodeFailoverMsMax);
      await eventually(isReady, 'it serves again', 10_000);
      const before = own.answered();
      await eventually(() => own.answered() > before + 20, 'its clients continue', 30_000);
      waitReport.push(`  the same, clients of that gateway: ${Math.round(own.longestWaitMs())} ms, the cut included`);
      await own.finish();
      finished.push(own);
      await own.close();
    } finally {
      proxy.heal();
      await gateway.stop();
      await proxy.close();
    }
  });

  test('nodes repeatedly join and leave', async () => {
    const { cluster } = running;
    const { waitedMs } = await survive('nodes join and leave', async () => {
      const nodes: ReturnType<typeof launchStarling>[] = [];
      const leave = async () => {
        const node = nodes.shift();
        node?.child.kill('SIGTERM');
        expect(await node?.ended, node?.output()).toBe(0);
      };
      try {
        for (let round = 0; round < sized(2, { soak: 60 }); round++) {
          const node = launchStarling(['actors'], cluster.env);
          nodes.push(node);
          await eventually(() => node.output().includes('is ready'), 'the node has joined', 60_000);
          if (nodes.length > 1) await leave();
        }
      } finally {
        while (nodes.length > 0) await leave();
      }
    });
    expectTiming(waitedMs).toBeLessThan(nodeFailoverMsMax);
  });

  describe('storms', { tags: 'costly' }, () => {
    test.runIf(natsServers > 1)('two leaders of the log fall silent in a row: all authors post again within 10 s', async () => {
      const { bare } = running;
      const injectFault = async () => {
        const first = await bare.leader();
        await freeze(first, 5_000);
        await runLoadFor(20_000);
        expectTiming(recordWaits(`${first}, the leader, silent for 5 s`).waitedMs).toBeLessThan(10_000);
        const next = await bare.leader();
        await freeze(next, 30_000);
        expectTiming(recordWaits(`20 s later ${next}, the leader, silent for 30 s`).waitedMs).toBeLessThan(10_000);
      };
      const { waitedMs } = await survive('after the return of that server', injectFault, 15_000);
      expectTiming(waitedMs).toBeLessThan(10_000);
    });

    test('an actor node is silent for 30 s: it is replaced within 3 s, and nobody waits after its return', async () => {
      const injectFault = async () => {
        await freeze('actors-2', 30_000);
        expectTiming(recordWaits('actors-2 silent for 30 s').waitedMs).toBeLessThan(3_000);
      };
      const { waitedMs } = await survive('after the return of actors-2', injectFault, 15_000);
      expectTiming(waitedMs).toBeLessThan(normalLatencyMsMax);
    });
  });

  test('a random sequence of kills', { timeout: 400_000 + soakMinutes * 120_000 }, async () => {
    const { cluster } = running;
    const random = seededRandom(seed);
    const names = [
      'actors-1',
      'actors-2',
      'actors-3',
      'gateway-1',
      'gateway-2',
      'projections-1',
      'projections-2',
      'postgresql',
      ...Array.from({ length: natsServers }, (_, index) => `nats-${index + 1}`),
    ];
    const until = performance.now() + soakMinutes * 60_000;
    for (let kill = 0; kill < 1 || performance.now() < until; kill++) {
      const name = names[Math.floor(random.float() * names.length)]!;
      const before = cluster.pidOf(name);
      await survive(`random kill ${kill + 1}: ${name}`, () => cluster.kill(name), 1_000 + random.float() * 4_000);
      await cluster.restarted(name, before);
    }
  });

  test('after all faults, nothing is missing, duplicated or out of order', async () => {
    const { cluster, load, cut } = running;
    for (const each of [load, cut]) {
      await each.finish().catch((cause: unknown) => {
        throw new Error(`a client got an error that retrying could not fix. Node errors:\n${cluster.errors().join('\n')}`, { cause });
      });
    }
    const loads = [load, cut, ...finished];
    const responses = loads.flatMap((each) => each.commandRecords());
    expect(responses.length).toBeGreaterThan(1_000);
    expect(load.pushRecords().length).toBeGreaterThan(100);
    expect(cluster.output()).not.toContain('starling: internal error:');
    const { acknowledged, pushes } = await writeClientRecords(loads, cluster.directory);
    const { output, exitCode } = await runStarling(['verify', '--acknowledged', acknowledged, '--pushes', pushes], {
      env: cluster.env,
      timeoutMs: 120_000,
    });
    expect(exitCode, output).toBe(0);
    console.log(`${responses.length} responses, ${loads.flatMap((each) => each.pushRecords()).length} subscription records\n${output}`);
  });

  test("after all faults, the gateways' in-memory home timelines match PostgreSQL", async () => {
    const { cluster } = running;
    const uncached = await startStarling({
      dataDirectory: await tempDir('gateway'),
      args: ['--roles', 'gateway', '--timeline-memory', '0'],
      env: await gatewayEnv(cluster),
    });
    cleanups.push(() => uncached.stop());
    const home = '{ homeTimeline(first: 100) { edges { cursor node { id text author { handle } } } pageInfo { hasNextPage } } }';
    let entries = 0;
    for (let client = 0; client < 16; client += 1) {
      const account = { handle: `load_${seed}_${client}`, password: 'correct horse battery' };
      const { login } = await gql(uncached.url, 'mutation ($input: LoginInput!) { login(input: $input) { token } }', { input: account });
      const { homeTimeline: expected } = await gql(uncached.url, home, {}, login.token);
      for (const url of cluster.gatewayUrls) expect((await gql(url, home, {}, login.token)).homeTimeline).toEqual(expected);
      entries += expected.edges.length;
    }
    expect(entries).toBeGreaterThan(500);
  });
});
