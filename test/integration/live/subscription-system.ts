import { newNodeId } from '../../support/node-id.ts';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { createClient, type Client, type ClientOptions } from 'graphql-ws';
import { WebSocket } from 'ws';
import type { CommandClient } from '../../../src/actors/command-client.ts';
import { systemClock } from '../../../src/platform/clock.ts';
import type { EventLog } from '../../../src/events/event-log.ts';
import type { DomainEvent } from '../../../src/events/event-types.ts';
import { newPostId, type PostId } from '../../../src/network/model/values/post-id.ts';
import { parseAccountKey, userIdOf, userStreamOf, type UserId } from '../../../src/events/ids.ts';
import { createMemoryLog } from '../../../src/events/memory-log.ts';
import type { Position } from '../../../src/events/position.ts';
import type { NetworkServices } from '../../../src/network/model/context.ts';
import { createErrorMask } from '../../../src/gateway/error-mask.ts';
import { LiveFeed } from '../../../src/network/feeds/timelines/subscriptions/live-feed.ts';
import { Operators } from '../../../src/gateway/operators.ts';
import { createSchema } from '../../../src/gateway/graphql/schema.ts';
import { backlog } from '../../../src/gateway/http/server.ts';
import { attachWebSocket } from '../../../src/gateway/websocket/websocket.ts';
import { silentLogger } from '../../../src/platform/logger.ts';
import { createMetrics } from '../../../src/platform/metrics.ts';
import { createCaughtUp } from '../../../src/projections/runner/caught-up.ts';
import { createQueries } from '../../support/queries.ts';
import { migrateSchema } from '../../../src/projections/migrate-schema.ts';
import { stateTableSql, networkProjection } from '../../../src/network/tables.ts';
import { startProjection } from '../../../src/projections/runner/runner.ts';
import { systemRandom } from '../../../src/platform/random.ts';
import { createLocalTransport } from '../../../src/transport/local-transport.ts';
import { startMeters, subscribeMeters } from '../../../src/meters/meter-reports.ts';
import type { TestPostgres } from '../../support/postgres.ts';
import { createFakeSessions } from './live-gateway.ts';
import { eventsAffecting, eventTypes } from '../../../src/network/events.ts';
import { networkApi } from '../../support/network-api.ts';
import { Loaders } from '../../../src/network/model/loaders.ts';
import { PushCounts } from '../../../src/gateway/live/push-counts.ts';
import { Throughput } from '../../../src/gateway/live/throughput.ts';
import { LogSubscriber } from '../../../src/network/feeds/timelines/log/subscriber.ts';

export type SubscriptionSystem = Awaited<ReturnType<typeof startSubscriptionSystem>>;
export type SubscriptionGateway = Awaited<ReturnType<SubscriptionSystem['startGateway']>>;

/**
 * Starts everything that a subscription event passes through: the log, a projection into PostgreSQL, the live feed and the WebSocket
 * server. Events are appended directly, and sessions are fake. A gateway can be restarted on the same port. Stopping the system also stops
 * `postgres`.
 */
export async function startSubscriptionSystem(postgres: TestPostgres) {
  const { database } = await postgres.createDatabase();
  await migrateSchema(database, stateTableSql);
  const ports = { clock: systemClock, random: systemRandom, logger: silentLogger, metrics: createMetrics() };
  const log = createMemoryLog({ ...ports, eventTypes });
  const transport = createLocalTransport(ports);
  const meters = startMeters({ transport, space: 'test', nodeId: 'test', clock: systemClock });
  const readModel = createQueries(database, log.id);
  const caughtUp = createCaughtUp({ readModel, clock: systemClock });
  const projection = await startProjection({ nodeId: newNodeId(), ...ports, projection: networkProjection, log, database, caughtUp });
  const counts = { subscribes: 0, reads: 0, catchUps: 0, catchUpsAtOnce: 0, catchUpsAtOnceMax: 0, postsToDeliver: 0 };

  const watchedLog: EventLog = {
    ...log,
    read(...args) {
      counts.reads += 1;
      return log.read(...args);
    },
    subscribe(...args) {
      counts.subscribes += 1;
      return log.subscribe(...args);
    },
  };
  const catchUp = async <T>(read: () => Promise<T>): Promise<T> => {
    counts.catchUps += 1;
    counts.catchUpsAtOnce += 1;
    counts.catchUpsAtOnceMax = Math.max(counts.catchUpsAtOnceMax, counts.catchUpsAtOnce);
    return read().finally(() => {
      counts.catchUpsAtOnce -= 1;
    });
  };
  const watchedReadModel = {
    ...readModel,
    homeCatchUp: (...args: Parameters<typeof readModel.homeCatchUp>) => catchUp(() => readModel.homeCatchUp(...args)),
    userCatchUp: (...args: Parameters<typeof readModel.userCatchUp>) => catchUp(() => readModel.userCatchUp(...args)),
    publicCatchUp: (...args: Parameters<typeof readModel.publicCatchUp>) => catchUp(() => readModel.publicCatchUp(...args)),
    homeChangesCatchUp: (...args: Parameters<typeof readModel.homeChangesCatchUp>) => catchUp(() => readModel.homeChangesCatchUp(...args)),
    notifications: (...args: Parameters<typeof readModel.notifications>) => catchUp(() => readModel.notifications(...args)),
    postsToDeliver: (ids: readonly PostId[]) => {
      counts.postsToDeliver += 1;
      return readModel.postsToDeliver(ids);
    },
  };

  const append = async (userId: UserId, event: DomainEvent): Promise<Position> => {
    const stream = userStreamOf(userId);
    return (await log.append(stream, await log.head(stream), { events: [event], time: systemClock.now() })).position;
  };
  const idOf = (handle: string): UserId => userIdOf(parseAccountKey(handle)!, log.namespace);

  const clients: Client[] = [];
  const gateways = new Set<{ close(): Promise<void> }>();

  async function startGateway(port = 0, timings?: { connectionInitMs?: number; pingMs?: number }) {
    const sessions = createFakeSessions();
    const metrics = createMetrics();
    const throughput = new Throughput({ clock: systemClock, metrics });
    const stopReports = await subscribeMeters({ transport, space: 'test' }, (report) => throughput.countReport(report));
    const feedPorts = { ...ports, metrics, log: watchedLog, readModel: watchedReadModel, caughtUp };
    // Live entries come from the index. Catch-up queries go to PostgreSQL, so that tests can count them.
    const liveFeed = new LiveFeed(
      feedPorts,
      new LogSubscriber({ ...feedPorts, eventsAffecting, database, throughput, indexBytesMax: 2 ** 26 }),
    );
    const services = {
      Loaders,
      ...ports,
      metrics,
      logId: log.id,
      namespace: log.namespace,
      logTail: async () => (await log.tail())?.position,
      commands: undefined as unknown as CommandClient,
      readModel: watchedReadModel,
      caughtUp,
      maskError: createErrorMask({ ...ports, metrics }),
      liveFeed,
      throughput,
      pushCounts: new PushCounts({ metrics, meters }),
      sessions: sessions.sessions,
      operators: new Operators([], log.namespace),
    } as unknown as NetworkServices;
    await liveFeed.started;
    const schema = createSchema(networkApi);
    const server = createServer();
    const attached = attachWebSocket(server, { path: '/graphql', schema, services, ...(timings ? { timings } : {}) });
    await new Promise<void>((resolve) => server.listen({ port, host: '127.0.0.1', backlog }, resolve));
    const boundPort = (server.address() as AddressInfo).port;
    const gateway = {
      port: boundPort,
      url: `ws://127.0.0.1:${boundPort}/graphql`,
      liveFeed,
      server,
      sessions,
      metrics,
      async close() {
        gateways.delete(gateway);
        await attached.close();
        await liveFeed.close();
        throughput.close();
        await stopReports();
        await new Promise((resolve) => server.close(resolve));
      },
    };
    gateways.add(gateway);
    return gateway;
  }

  return {
    postgres,
    database,
    log,
    counts,
    readModel,
    caughtUp,
    startGateway,
    idOf,
    append: (handle: string, event: DomainEvent) => append(idOf(handle), event),
    register: (handle: string) =>
      append(idOf(handle), { type: 'UserRegistered', handle: parseAccountKey(handle)!, name: handle, passwordHash: '-' }),
    follow: (viewer: string, followee: string) => append(idOf(viewer), { type: 'UserFollowed', followeeId: idOf(followee) }),
    mute: (viewer: string, other: string) => append(idOf(viewer), { type: 'UserMuted', mutedId: idOf(other) }),
    block: (viewer: string, other: string) => append(idOf(viewer), { type: 'UserBlocked', blockedId: idOf(other) }),
    unfollow: (viewer: string, followee: string) => append(idOf(viewer), { type: 'UserUnfollowed', followeeId: idOf(followee) }),
    async post(author: string, text: string, parent?: { readonly postId: PostId; readonly author: string }) {
      const postId = newPostId(systemClock, systemRandom);
      const inReplyTo = parent && { postId: parent.postId, authorId: idOf(parent.author) };
      const position = await append(idOf(author), { type: 'PostCreated', postId, text, ...(inReplyTo && { inReplyTo }) });
      return { postId, position };
    },
    remove: (author: string, postId: PostId) => append(idOf(author), { type: 'PostDeleted', postId }),
    /** Waits until the read model has caught up with the log. */
    async waitForReadModel() {
      const tail = await log.tail();
      if (tail) await caughtUp.waitFor(['network'], tail.position, 20_000);
    },
    client(url: string, handle?: string, options: Partial<ClientOptions> = {}): Client {
      const connectionParams = handle === undefined ? {} : { connectionParams: { authorization: `Bearer token-${idOf(handle)}` } };
      const client = createClient({ url, webSocketImpl: WebSocket, retryAttempts: 0, ...connectionParams, ...options });
      clients.push(client);
      return client;
    },
    async stop() {
      await Promise.all(clients.map(async (client) => client.dispose()));
      for (const gateway of gateways) await gateway.close();
      await projection.stop();
      caughtUp.close();
      await meters.stop();
      await transport.close();
      await log.close();
      await postgres.stop();
    },
  };
}
