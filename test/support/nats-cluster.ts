import { connect } from 'nats';
import type { NatsConnection } from 'nats';
import { freePorts } from '../../src/operations/cluster/free-ports.ts';
import { versionMinReplicated } from '../../src/events/jetstream/server-version.ts';
import { startCuttableProxy } from './cuttable-proxy.ts';
import { startNatsServer } from './nats-server.ts';
import type { NatsServer } from './nats-server.ts';
import { eventually } from './wait-for.ts';

export interface NatsCluster {
  readonly servers: readonly NatsServer[];
  readonly urls: readonly string[];
  /** Index of the server that leads the NATS stream now. */
  leaderOf(stream: string): Promise<number>;
  /** Resolves when all servers answer reads of single messages of the NATS stream: one that has just got its copy does not yet. */
  readByAll(stream: string): Promise<unknown>;
  /** Has another server lead the NATS stream. */
  stepDown(stream: string): Promise<void>;
  /** Cuts one server off from the others, not from its clients. */
  isolate(server: number): void;
  /** Joins all again. */
  heal(): void;
  /** An ordinary client, connected to all. */
  client(): Promise<NatsConnection>;
  remove(): Promise<void>;
}

/** Real nats-servers that form a JetStream cluster on the loopback, each to be killed, stopped, continued and restarted on its own. */
export async function startNatsCluster(size = 3, { cuttable = false } = {}): Promise<NatsCluster> {
  const [ports, monitors] = [await freePorts(size), await freePorts(size)];
  // Where servers are to be cut off, they call each other through links, and nowhere else: what they tell each other of themselves leads nowhere.
  const pairs = ports.flatMap((_, from) => ports.map((port, to) => ({ from, to, port }))).filter(({ from, to }) => cuttable && from !== to);
  const links = await Promise.all(
    pairs.map(async ({ from, to, port }) => ({ from, to, link: await startCuttableProxy({ host: '127.0.0.1', port }) })),
  );
  const servers = await Promise.all(
    ports.map((port, index) => {
      const called = cuttable ? links.filter(({ from }) => from === index).map(({ link }) => link.port) : ports;
      const routes = called.map((to) => `"nats://127.0.0.1:${to}"`).join(', ');
      const advertise = cuttable ? 'advertise: "127.0.0.1:1",' : '';
      return startNatsServer(
        {
          jetStream: true,
          config: `server_name: n${index}\nhttp: "127.0.0.1:${monitors[index]}"\ncluster { name: test, listen: "127.0.0.1:${port}", ${advertise} routes: [${routes}] }`,
        },
        versionMinReplicated,
      );
    }),
  );
  const urls = servers.map(({ url }) => url);
  const clients: NatsConnection[] = [];

  async function client(): Promise<NatsConnection> {
    const connection = await connect({ servers: urls, maxReconnectAttempts: -1, reconnectTimeWait: 100, ignoreClusterUpdates: true });
    clients.push(connection);
    return connection;
  }

  const remove = async () => {
    await Promise.all(clients.map((connection) => connection.close()));
    await Promise.all(servers.map((server) => server.remove()));
    await Promise.all(links.map(({ link }) => link.close()));
  };
  try {
    const first = await client();
    const ask = async (subject: string) => {
      const answer = (await first.request(subject, '{}', { timeout: 1_000 })).json() as { error?: unknown };
      if (answer.error) throw new Error(JSON.stringify(answer.error));
      return answer;
    };
    const led = (withinMs: number) => eventually(() => ask('$JS.API.INFO'), 'the cluster has a leader', withinMs, 100);
    await led(15_000).catch(async () => {
      // Two servers of which one is left out, see `isWhole`, have no leader at all, and do not say which it is.
      for (const server of servers) await server.restart();
      await led(30_000);
    });
    await eventually(() => isWhole(servers, monitors), 'all servers are part of the cluster', 60_000, 1_000);
    return {
      servers,
      urls,
      client,
      remove,
      isolate(server) {
        for (const { from, to, link } of links) if (from === server || to === server) link.cut('both');
      },
      heal() {
        for (const { link } of links) link.heal();
      },
      async leaderOf(stream) {
        const leader = await eventually(
          async () => ((await ask(`$JS.API.STREAM.INFO.${stream}`)) as { cluster?: { leader?: string } }).cluster?.leader,
          `${stream} has a leader`,
          30_000,
        );
        return Number(leader.slice(1));
      },
      readByAll: (stream) =>
        eventually(
          async () => {
            const [monitor] = monitors;
            const answer = await fetch(`http://127.0.0.1:${monitor}/subsz?subs=1&test=$JS.API.DIRECT.GET.${stream}`);
            return ((await answer.json()) as { subscriptions_list?: unknown[] }).subscriptions_list?.length === size;
          },
          `all servers answer reads of ${stream}`,
          30_000,
          100,
        ),
      stepDown: async (stream) => void (await ask(`$JS.API.STREAM.LEADER.STEPDOWN.${stream}`)),
    };
  } catch (cause) {
    await remove();
    throw cause;
  }
}

/**
 * Of servers of version 2.10.27 that start for the first time, all at once, about one in thirty clusters leaves one out for ever, which by its health
 * knows nothing of it: a restart lets it in.
 */
async function isWhole(servers: readonly NatsServer[], monitors: readonly number[]): Promise<boolean> {
  const members = await Promise.all(
    monitors.map(async (port) => {
      const { meta_cluster: meta } = (await (await fetch(`http://127.0.0.1:${port}/jsz`)).json()) as {
        meta_cluster?: { leader?: string; replicas?: { name: string }[] };
      };
      return meta?.replicas && [meta.leader, ...meta.replicas.map(({ name }) => name)];
    }),
  );
  const known = members.find((names) => names !== undefined);
  if (known === undefined || known.length === servers.length) return known !== undefined;
  await servers.find((_, index) => !known.includes(`n${index}`))?.restart();
  return false;
}
