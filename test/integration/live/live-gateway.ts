import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { createClient, type Client } from 'graphql-ws';
import { WebSocket } from 'ws';
import { systemClock } from '../../../src/platform/clock.ts';
import type { AccountKey } from '../../../src/platform/handle.ts';
import type { NetworkServices } from '../../../src/network/model/context.ts';
import { createErrorMask } from '../../../src/gateway/error-mask.ts';
import { createSchema } from '../../../src/gateway/graphql/schema.ts';
import type { Origins } from '../../../src/gateway/http/origins.ts';
import type { Sessions, Session } from '../../../src/gateway/sessions/sessions.ts';
import { attachWebSocket } from '../../../src/gateway/websocket/websocket.ts';
import { silentLogger } from '../../../src/platform/logger.ts';
import type { UserRow } from '../../../src/network/model/rows/user-row.ts';
import { systemRandom } from '../../../src/platform/random.ts';
import { userIdNumber, createWorld, postRow, type World } from '../../network/feeds/timelines/subscriptions/world.ts';
import { networkApi } from '../../support/network-api.ts';
import { Loaders } from '../../../src/network/model/loaders.ts';
import { PushCounts } from '../../../src/gateway/live/push-counts.ts';
import { userIdOf, type UserId } from '../../../src/events/ids.ts';

/** In-memory sessions. A user's token is `token-<id>`. */
export function createFakeSessions() {
  const ended = new Set<string>();
  const callbacks = new Map<string, Set<() => void>>();
  const sessions = {
    async find(token: string): Promise<Session | null> {
      const userId = /^token-(.+)$/.exec(token)?.[1] as UserId | undefined;
      return userId === undefined || ended.has(token) ? null : { userId, sessionId: token, expiresAt: Number.MAX_SAFE_INTEGER };
    },
    async end(sessionId: string) {
      ended.add(sessionId);
      for (const callback of callbacks.get(sessionId) ?? []) callback();
    },
    onEnd(session: Session, callback: () => void) {
      const all = callbacks.get(session.sessionId) ?? new Set();
      callbacks.set(session.sessionId, all.add(callback));
      return () => void all.delete(callback);
    },
  };
  return { sessions: sessions as unknown as Sessions, listening: () => [...callbacks.values()].reduce((sum, { size }) => sum + size, 0) };
}

export interface LiveGateway {
  readonly url: string;
  readonly world: World;
  readonly sessions: ReturnType<typeof createFakeSessions>;
  readonly metricsText: () => Promise<string>;
  /** Creates a graphql-ws client, which is closed with the gateway. */
  client(userId?: UserId): Client;
  /** Opens a raw WebSocket. */
  socket(protocol?: string | null): WebSocket;
  closeSockets(): Promise<void>;
  /** Counts the server's open TCP connections. */
  connections(): Promise<number>;
  close(): Promise<void>;
}

/** Starts a gateway's WebSocket server with real sockets, an in-memory log and an in-memory read model. */
export async function startLiveGateway(
  options: {
    timings?: { connectionInitMs?: number; pingMs?: number };
    origins?: Origins;
    /** Called before each lookup of a user by handle. */
    beforeUserByHandle?: (handle: string) => Promise<void>;
    /** Called before each lookup of the viewer's relationships. */
    beforeRelations?: () => Promise<void>;
  } = {},
): Promise<LiveGateway> {
  const world = createWorld();
  const sessions = createFakeSessions();
  // The users u0 to u99 exist. A lookup by handle arrives as the id that is derived from the handle.
  const numbers = Array.from({ length: 100 }, (_, number) => number);
  const derivedIds = numbers.map((number) => userIdOf(`u${number}` as AccountKey, world.log.namespace));
  const userById = async (requestedId: UserId): Promise<UserRow | null> => {
    const number = derivedIds.indexOf(requestedId);
    if (number >= 0) await options.beforeUserByHandle?.(`u${number}`);
    const id = number >= 0 ? userIdNumber(number) : requestedId;
    if (!id.startsWith('00000000-')) return null;
    const { author } = postRow('' as never, id, { logId: world.log.id, commit: 1, index: 0 });
    return number >= 0 ? { ...author, handle: `u${number}` as AccountKey } : author;
  };
  const services = {
    Loaders,
    // Behaves like a gateway with the timeline cache disabled.
    hydration: { attachCache: async () => undefined },
    // Nobody has been renamed.
    database: { query: async () => [] },
    logId: world.log.id,
    namespace: world.log.namespace,
    logTail: world.tail,
    readModel: {
      ...world.readModel,
      usersById: (ids: readonly UserId[]) => Promise.all(ids.map(userById)),
      relations: async (viewer: UserId, others: readonly UserId[]) => {
        await options.beforeRelations?.();
        const followees = new Set(world.followeesOf(viewer));
        return others.map((other) => ({ follows: followees.has(other), followedBy: false }));
      },
    },
    caughtUp: world.caughtUp,
    maskError: createErrorMask({ clock: systemClock, random: systemRandom, logger: silentLogger, metrics: world.metrics }),
    liveFeed: world.feed,
    throughput: world.throughput,
    pushCounts: new PushCounts({ metrics: world.metrics, meters: { count: () => undefined } }),
    sessions: sessions.sessions,
    clock: systemClock,
    random: systemRandom,
    logger: silentLogger,
    metrics: world.metrics,
  } as unknown as NetworkServices;
  await world.feed.started;
  const schema = createSchema(networkApi);
  // Plain HTTP requests are echoed.
  const server = createServer((request, response) => {
    request
      .setEncoding('utf8')
      .toArray()
      .then(
        (body) => response.end(`${request.method} ${request.url} ${request.headers['content-type']} ${body.join('')}`),
        () => response.destroy(),
      );
  });
  const attached = attachWebSocket(server, { path: '/graphql', schema, services, ...options });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const url = `ws://127.0.0.1:${(server.address() as AddressInfo).port}/graphql`;
  const clients: Client[] = [];
  const opened: WebSocket[] = [];
  return {
    url,
    world,
    sessions,
    metricsText: () => world.metrics.text(),
    client(userId) {
      const client = createClient({
        url,
        webSocketImpl: WebSocket,
        retryAttempts: 0,
        ...(userId ? { connectionParams: { authorization: `Bearer token-${userId}` } } : {}),
      });
      clients.push(client);
      return client;
    },
    socket(protocol = 'graphql-transport-ws') {
      const socket = protocol === null ? new WebSocket(url) : new WebSocket(url, protocol);
      opened.push(socket);
      return socket;
    },
    closeSockets: () => attached.close(),
    connections: () => new Promise((resolve, reject) => server.getConnections((error, count) => (error ? reject(error) : resolve(count)))),
    async close() {
      await Promise.all(clients.map(async (client) => client.dispose()));
      for (const socket of opened) socket.terminate();
      await attached.close();
      await world.feed.close();
      world.throughput.close();
      await new Promise((resolve) => server.close(resolve));
    },
  };
}
