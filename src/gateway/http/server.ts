import type { Server } from 'node:http';
import { fastify } from 'fastify';
import type { GraphQLSchema } from 'graphql';
import type { Clock } from '../../platform/clock.ts';
import { limits } from '../../config/limits.ts';
import { guardRequests, sendFault, timeoutsCheckMs } from './guards.ts';
import type { ClientRequest } from './client-info.ts';
import type { TrustedProxies } from '../../config/addresses/trusted-proxies.ts';
import type { ClientInfo, GatewayServices } from '../context.ts';
import { badUserInput } from '../errors.ts';
import { shareOf } from '../siblings.ts';
import type { Siblings } from '../siblings.ts';
import { addGraphqlRoute } from './graphql-route.ts';
import { listenFailure } from './listening.ts';
import { connectionsPossible } from './open-files.ts';
import { HttpClientInfo } from './client-info.ts';
import { Origins } from './origins.ts';
import type { AddressInfo } from 'node:net';
import type { FastifyInstance, RouteShorthandOptions, onRequestHookHandler } from 'fastify';

/** How often a closing gateway closes the connections that have become idle. */
const drainLookMs = 20;

/** Connections that may wait to be taken. With Node's 511, the next ones try again only after a second. Linux allows no more than this by default. */
const backlog = 4_096;

export interface Readiness {
  readonly ready: boolean;
  /** For people. Everybody may read it: nothing personal, and no address of a database. `problems`: sentences that say why it is not ready. */
  readonly details: Readonly<Record<string, unknown>> & { readonly problems?: readonly string[] };
}

export type Routes = (
  app: FastifyInstance,
  gateway: {
    /** Lets a request wait its turn, or refuses it when too many do. */
    readonly admit: onRequestHookHandler;
    readonly clientInfoOf: (request: ClientRequest) => ClientInfo;
    readonly ready: () => Promise<Readiness>;
  },
) => Promise<void>;

export interface GatewayOptions {
  readonly schema: GraphQLSchema;
  /** Does so much wait for the database already that new requests had better wait? */
  readonly isDatabaseBusy?: () => boolean;
  /** May a balancer send requests? */
  readonly ready: () => Promise<Readiness>;
  /** Takes WebSockets on the server. It is closed first, since its connections would hold the server open. */
  readonly attach?: (server: Server) => { close(): Promise<void> };
  /** What the application serves beside GraphQL. Routes with `config: { slowBody: true }` may take `limits.uploadTimeoutMs` for their bodies. */
  readonly routes?: Routes | undefined;
  /** Proxies whose X-Forwarded-For is believed; by default none. */
  readonly trustedProxies?: TrustedProxies;
  /** Pages of other origins that may read answers; by default none. */
  readonly origins?: Origins;
  /** How long an idle connection stays open. */
  readonly keepAliveMs?: number;
  /** How long a gateway that closes goes on while `/readyz` already says 503: balancers learn of it late. */
  readonly stopDelayMs?: number;
}

/** HTTP: GraphQL and other ways to ask, the pages, health and metrics. */
export interface Gateway {
  /** @throws {ListenFailed} when the port is taken or the host is not ours. Port 0: any that is free. */
  listen(at: { host: string; port: number }): Promise<{ readonly url: string; readonly port: number }>;
  /** After `stopDelayMs` it takes no new connections, and lets running requests finish, at most `limits.drainMs`. */
  close(): Promise<void>;
}

export async function createGateway(services: GatewayServices, options: GatewayOptions): Promise<Gateway> {
  const { maskError } = services;
  const origins = options.origins ?? new Origins({ origins: [] });
  const app = fastify({
    logger: false,
    bodyLimit: limits.bodyBytesMax,
    requestTimeout: limits.uploadTimeoutMs,
    connectionTimeout: limits.connectionSilentMs,
    keepAliveTimeout: options.keepAliveMs ?? limits.keepAliveTimeoutMs,
    forceCloseConnections: 'idle',
    // Requests that still come over open connections are answered. Fastify's own 503 would be no answer of GraphQL.
    return503OnClosing: false,
    http: { headersTimeout: limits.headersTimeoutMs, connectionsCheckingInterval: timeoutsCheckMs },
    // A path that cannot be decoded reaches no route and no hook.
    frameworkErrors: (_, request, reply) =>
      void sendFault(reply.headers(origins.headersFor(request.raw)), 400, maskError(badUserInput('This request cannot be understood.'))),
  });
  const admit = guardRequests(app, services, { ...options, origins });
  await addGraphqlRoute(app, services, { ...options, admit });
  let stopping = false;
  const ready = async (): Promise<Readiness> => (stopping ? { ready: false, details: { stopping } } : options.ready());
  addOperatingRoutes(app, services, ready);
  const asking = { trustedProxies: options.trustedProxies, publicUrl: services.publicUrl };
  await options.routes?.(app, { admit, ready, clientInfoOf: (request) => new HttpClientInfo(request, asking) });
  await app.ready();
  limitConnections(app.server, services.siblings);
  const attached = options.attach?.(app.server);

  return {
    async listen({ host, port }) {
      try {
        await app.listen({ host, port, backlog });
      } catch (cause) {
        throw listenFailure(host, port, cause);
      }
      const { port: taken } = app.server.address() as AddressInfo;
      const shown = host === '0.0.0.0' || host === '::' ? 'localhost' : host;
      return { url: `http://${shown.includes(':') ? `[${shown}]` : shown}:${taken}`, port: taken };
    },
    async close() {
      stopping = true;
      if (options.stopDelayMs) await services.clock.sleep(options.stopDelayMs);
      await attached?.close();
      const drained = new AbortController();
      const draining = drain(app.server, services.clock, drained.signal);
      await app.close();
      drained.abort();
      await draining;
    },
  };
}

function limitConnections(server: Server, siblings: Siblings | undefined): void {
  const max = Math.min(connectionsPossible(), shareOf(limits.connectionsMax, siblings));
  if (siblings === undefined) server.maxConnections = max;
  // With `maxConnections`, Node would pass a connection round among full gateways for ever.
  else server.on('connection', (socket) => server.getConnections((_, open) => open > max && socket.destroy()));
}

/** A connection that was busy when the server closed would otherwise stay open for its keep-alive time. */
async function drain(server: Server, clock: Clock, drained: AbortSignal): Promise<void> {
  const deadline = clock.monotonicMs() + limits.drainMs;
  while (!drained.aborted && clock.monotonicMs() < deadline) {
    server.closeIdleConnections();
    await clock.sleep(drainLookMs, drained);
  }
  if (!drained.aborted) server.closeAllConnections();
}

/** Proxies hide the pages for operators by their paths as they are sent. So another spelling, such as `/%6detrics`, must not find them. */
const asWritten: RouteShorthandOptions = {
  onRequest(request, reply, done) {
    if (request.raw.url?.split('?')[0] === request.routeOptions.url) done();
    else reply.callNotFound();
  },
};

function addOperatingRoutes(app: FastifyInstance, { metrics }: GatewayServices, ready: GatewayOptions['ready']): void {
  app.get('/healthz', asWritten, () => ({ status: 'ok' }));
  app.get('/readyz', asWritten, async (_, reply) => {
    const readiness = await ready();
    return reply.code(readiness.ready ? 200 : 503).send({ status: readiness.ready ? 'ready' : 'not ready', ...readiness.details });
  });
  app.get('/metrics', asWritten, async (_, reply) => reply.header('content-type', metrics.contentType).send(await metrics.text()));
}
