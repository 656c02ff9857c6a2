import type { Server } from 'node:http';
import { fastify, type FastifyInstance, type RouteShorthandOptions, type onRequestHookHandler } from 'fastify';
import type { GraphQLSchema } from 'graphql';
import type { Clock } from '../../platform/clock.ts';
import { limits } from '../../config/limits.ts';
import { guardRequests, sendGraphqlError, timeoutsCheckMs } from './guards.ts';
import type { TrustedProxies } from '../../config/addresses/trusted-proxies.ts';
import type { ClientInfo, GatewayServices } from '../context.ts';
import { badUserInput } from '../errors.ts';
import { shareOf, type Siblings } from '../siblings.ts';
import { addGraphqlRoute } from './graphql-route.ts';
import { toListenError } from './listening.ts';
import { isPrivateClient } from './local-client.ts';
import { connectionCapacity } from './open-files.ts';
import { HttpClientInfo, type ClientRequest } from './client-info.ts';
import { Origins } from './origins.ts';
import type { AddressInfo } from 'node:net';
import { traceRequests } from './trace-requests.ts';
import type { IsBuilt } from '../../projections/runner/initial-build.ts';
import { addressLengthMax } from '../../text/addresses.ts';

/** How often idle connections are closed during shutdown. */
const drainPollMs = 20;

/** The listen backlog, set to Linux's default maximum. With Node's default of 511, excess connections retry only after a second. */
export const backlog = 4_096;

export interface Readiness {
  readonly ready: boolean;
  /**
   * Human-readable and public, so it must not contain personal data or database addresses. `problems` explains why the node is not ready.
   */
  readonly details: Readonly<Record<string, unknown>> & { readonly problems?: readonly string[] };
}

export type Routes = (
  app: FastifyInstance,
  gateway: {
    /** The admission control hook, which queues or rejects requests under overload. */
    readonly admit: onRequestHookHandler;
    readonly clientInfoOf: (request: ClientRequest) => ClientInfo;
    readonly ready: () => Promise<Readiness>;
  },
) => Promise<void>;

export interface GatewayOptions {
  readonly schema: GraphQLSchema;
  /** Whether the database queue is long enough that new requests should wait. */
  readonly isDatabaseBusy?: () => boolean;
  readonly isBuilt?: IsBuilt | undefined;
  /** Reports whether a load balancer should send traffic. */
  readonly ready: () => Promise<Readiness>;
  /** Attaches the WebSocket server. It is closed first, because its connections would keep the HTTP server open. */
  readonly attach?: (server: Server) => { close(): Promise<void> };
  /** The application's non-GraphQL routes. */
  readonly routes?: Routes | undefined;
  /** Proxies whose X-Forwarded-For header is trusted. Defaults to none. */
  readonly trustedProxies?: TrustedProxies;
  /** Origins allowed by CORS. Defaults to none. */
  readonly origins?: Origins;
  /** How long an idle connection stays open. */
  readonly keepAliveMs?: number;
  /** How long to keep serving after `/readyz` starts returning 503, so that load balancers have time to notice. */
  readonly stopDelayMs?: number;
}

/** The HTTP server for GraphQL, application routes, health checks and metrics. */
export interface Gateway {
  /**
   * Port 0 picks a free port.
   * @throws {ListenFailed} if the port is in use or the host is not local.
   */
  listen(at: { host: string; port: number }): Promise<{ readonly url: string; readonly port: number }>;
  /** Waits `stopDelayMs`, stops accepting connections, then gives in-flight requests up to `limits.drainMs` to finish. */
  close(): Promise<void>;
}

export async function createGateway(services: GatewayServices, options: GatewayOptions): Promise<Gateway> {
  const { maskError } = services;
  const origins = options.origins ?? new Origins({ origins: [] });
  const app = fastify({
    logger: false,
    bodyLimit: limits.bodyBytesMax,
    // A path can contain a remote user's address.
    routerOptions: { maxParamLength: addressLengthMax },
    requestTimeout: limits.ownImportUploadMs,
    connectionTimeout: limits.connectionSilentMs,
    keepAliveTimeout: options.keepAliveMs ?? limits.keepAliveTimeoutMs,
    forceCloseConnections: 'idle',
    // Keep serving requests on open connections. Fastify's own 503 is not a valid GraphQL response.
    return503OnClosing: false,
    http: { headersTimeout: limits.headersTimeoutMs, connectionsCheckingInterval: timeoutsCheckMs },
    // An undecodable path bypasses all routes and hooks, including the timeout for its body.
    frameworkErrors: (_, request, reply) =>
      void sendGraphqlError(
        reply.headers({ ...origins.headersFor(request.raw), connection: 'close' }),
        400,
        maskError(badUserInput('The request is malformed.')),
      ),
  });
  if (services.tracer) traceRequests(app, services.tracer);
  const admit = guardRequests(app, services, { ...options, origins });
  await addGraphqlRoute(app, services, { ...options, admit });
  let stopping = false;
  const ready = async (): Promise<Readiness> => (stopping ? { ready: false, details: { stopping } } : options.ready());
  addMonitoringRoutes(app, services, ready);
  const clientInfoOptions = { trustedProxies: options.trustedProxies, publicUrl: services.publicUrl };
  await options.routes?.(app, { admit, ready, clientInfoOf: (request) => new HttpClientInfo(request, clientInfoOptions) });
  await app.ready();
  limitConnections(app.server, services.siblings);
  const attached = options.attach?.(app.server);

  return {
    async listen({ host, port }) {
      try {
        await app.listen({ host, port, backlog });
      } catch (cause) {
        throw toListenError(host, port, cause);
      }
      const { port: boundPort } = app.server.address() as AddressInfo;
      const displayHost = host === '0.0.0.0' || host === '::' ? 'localhost' : host;
      return { url: `http://${displayHost.includes(':') ? `[${displayHost}]` : displayHost}:${boundPort}`, port: boundPort };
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
  const max = Math.min(connectionCapacity(), shareOf(limits.connectionsMax, siblings));
  if (siblings === undefined) server.maxConnections = max;
  // With `maxConnections`, Node would pass a connection between full gateway processes forever.
  else server.on('connection', (socket) => server.getConnections((_, open) => open > max && socket.destroy()));
}

/** Closes connections as they become idle. Otherwise, those that were busy at shutdown would stay open until their keep-alive timeout. */
async function drain(server: Server, clock: Clock, drained: AbortSignal): Promise<void> {
  const deadline = clock.monotonicMs() + limits.drainMs;
  while (!drained.aborted && clock.monotonicMs() < deadline) {
    server.closeIdleConnections();
    await clock.sleep(drainPollMs, drained);
  }
  if (!drained.aborted) server.closeAllConnections();
}

/** Proxies block the monitoring endpoints by raw path, so encoded variants such as `/%6detrics` must not match. */
const exactPathOnly: RouteShorthandOptions = {
  onRequest(request, reply, done) {
    if (request.raw.url?.split('?')[0] === request.routeOptions.url) done();
    else reply.callNotFound();
  },
};

function addMonitoringRoutes(app: FastifyInstance, services: GatewayServices, ready: GatewayOptions['ready']): void {
  const { metrics } = services;
  app.get('/healthz', exactPathOnly, () => ({ status: 'ok' }));
  app.get('/readyz', exactPathOnly, async (_, reply) => {
    const readiness = await ready();
    return reply.code(readiness.ready ? 200 : 503).send({ status: readiness.ready ? 'ready' : 'not ready', ...readiness.details });
  });
  app.get('/metrics', exactPathOnly, async (request, reply) => {
    if (isPrivateClient(request.raw, services)) return reply.header('content-type', metrics.contentType).send(await metrics.text());
    return reply.code(403).send('Metrics are not public. Connect without a proxy from a private network, or use --metrics-port.\n');
  });
}
