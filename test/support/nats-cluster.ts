import { connect, type NatsConnection } from 'nats';
import { freePorts } from '../../src/operations/cluster/free-ports.ts';
import { versionMinReplicated } from '../../src/events/jetstream/server-version.ts';
import { startCuttableProxy } from './cuttable-proxy.ts';
import { startNatsServer, type NatsServer } from './nats-server.ts';
import { eventually } from './wait-for.ts';

export interface NatsCluster {
  readonly servers: readonly NatsServer[];
  readonly urls: readonly string[];
  /** Returns the index of the stream's current leader. */
  leaderOf(stream: string): Promise<number>;
  /** Returns the index of the server that coordinates changes to streams. */
  metaLeader(): Promise<number>;
  /** Resolves when all servers serve direct reads of the stream. A new replica takes a moment to start doing so. */
  readByAll(stream: string): Promise<unknown>;
  /** Forces a leader election for the stream. */
  stepDown(stream: string): Promise<void>;
  /** Partitions one server from the other servers, but not from its clients. */
  isolate(server: number): void;
  /** Ends all partitions. */
  heal(): void;
  /** Returns how many messages all clients have sent and received so far, including those that have disconnected. */
  clientMessages(): Promise<number>;
  /** Connects a plain NATS client to the cluster. */
  client(): Promise<NatsConnection>;
  remove(): Promise<void>;
}

/** Starts a JetStream cluster of real servers on loopback. Each can be killed, paused and restarted individually. */
export async function startNatsCluster(
  size = 3,
  { cuttable = false, ...options }: { cuttable?: boolean; storeBytesMax?: number; syncInterval?: string } = {},
): Promise<NatsCluster> {
  const [ports, monitors] = [await freePorts(size), await freePorts(size)];
  // With `cuttable`, all routes go through proxies. The servers advertise an unusable address, so that they cannot bypass them.
  const pairs = ports.flatMap((_, from) => ports.map((port, to) => ({ from, to, port }))).filter(({ from, to }) => cuttable && from !== to);
  const links = await Promise.all(
    pairs.map(async ({ from, to, port }) => ({ from, to, link: await startCuttableProxy({ host: '127.0.0.1', port }) })),
  );
  const servers = await Promise.all(
    ports.map((port, index) => {
      const routePorts = cuttable ? links.filter(({ from }) => from === index).map(({ link }) => link.port) : ports;
      const routes = routePorts.map((to) => `"nats://127.0.0.1:${to}"`).join(', ');
      const advertise = cuttable ? 'advertise: "127.0.0.1:1",' : '';
      return startNatsServer(
        {
          ...options,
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
    const request = async (subject: string) => {
      const response = (await first.request(subject, '{}', { timeout: 1_000 })).json<{ error?: unknown }>();
      if (response.error) throw new Error(JSON.stringify(response.error));
      return response;
    };
    const waitForLeader = (withinMs: number) => eventually(() => request('$JS.API.INFO'), 'the cluster has a leader', withinMs, 100);
    await waitForLeader(15_000).catch(async () => {
      // If one of only two servers fails to join (see `haveAllJoined`), there is no leader to say which, so restart all of them.
      for (const server of servers) await server.restart();
      await waitForLeader(30_000);
    });
    await eventually(() => haveAllJoined(servers, monitors), 'all servers are part of the cluster', 60_000, 1_000);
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
          async () => ((await request(`$JS.API.STREAM.INFO.${stream}`)) as { cluster?: { leader?: string } }).cluster?.leader,
          `${stream} has a leader`,
          30_000,
        );
        return Number(leader.slice(1));
      },
      async metaLeader() {
        const response = await fetch(`http://127.0.0.1:${monitors[0]}/jsz`);
        return Number(((await response.json()) as { meta_cluster: { leader: string } }).meta_cluster.leader.slice(1));
      },
      async clientMessages() {
        let messages = 0;
        for (const monitor of monitors) {
          const response = await fetch(`http://127.0.0.1:${monitor}/connz?state=all`);
          const { connections } = (await response.json()) as { connections: { in_msgs: number; out_msgs: number }[] };
          for (const connection of connections) messages += connection.in_msgs + connection.out_msgs;
        }
        return messages;
      },
      readByAll: (stream) =>
        eventually(
          async () => {
            const [monitor] = monitors;
            const response = await fetch(`http://127.0.0.1:${monitor}/subsz?subs=1&test=$JS.API.DIRECT.GET.${stream}`);
            return ((await response.json()) as { subscriptions_list?: unknown[] }).subscriptions_list?.length === size;
          },
          `all servers serve reads of ${stream}`,
          30_000,
          100,
        ),
      stepDown: async (stream) => void (await request(`$JS.API.STREAM.LEADER.STEPDOWN.${stream}`)),
    };
  } catch (cause) {
    await remove();
    throw cause;
  }
}

/**
 * Restarts a server that failed to join. When nats-server 2.10.27 instances first start simultaneously, about one cluster in thirty
 * permanently omits one, although that server reports itself as healthy.
 */
async function haveAllJoined(servers: readonly NatsServer[], monitors: readonly number[]): Promise<boolean> {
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
