import { STATUS_CODES, type IncomingMessage, type Server } from 'node:http';
import type { Duplex } from 'node:stream';
import type { GraphQLSchema } from 'graphql';
import { WebSocketServer, type WebSocket } from 'ws';
import { limits } from '../../config/limits.ts';
import { createLogLimiter } from '../../platform/log-limiter.ts';
import type { ClientInfo, GatewayServices } from '../context.ts';
import { clientAddress, publicUrlOf } from '../http/client-info.ts';
import { isLocalClient } from '../http/local-client.ts';
import type { Origins } from '../http/origins.ts';
import type { TrustedProxies } from '../../config/addresses/trusted-proxies.ts';
import { shareOf } from '../siblings.ts';
import { Client } from './client.ts';
import { createOutbox } from './outbox.ts';
import { Operations } from './operations.ts';
import { startPings } from './pings.ts';
import { chooseProtocol, createProtocol, type SocketHandler } from './protocol.ts';
import type { IsBuilt } from '../../projections/runner/initial-build.ts';

/** The timeout for the closing handshake. */
const socketCloseMs = 2_000;

type HandlerFactory = (client: Client) => SocketHandler;

/** A WebSocket endpoint for a non-GraphQL protocol. It accepts any origin. */
export interface SocketRoute {
  readonly path: RegExp;
  /** Runs before the upgrade. Returns an HTTP status code to deny it. The promise never rejects. */
  accept(request: IncomingMessage): Promise<HandlerFactory | number>;
}

export interface WebSocketOptions {
  readonly path: string;
  readonly schema: GraphQLSchema;
  readonly services: GatewayServices;
  /** Proxies whose X-Forwarded-For header is trusted. Defaults to none. */
  readonly trustedProxies?: TrustedProxies;
  /** Origins that may open a WebSocket. Defaults to all. */
  readonly origins?: Origins;
  readonly socketRoute?: SocketRoute | undefined;
  readonly isBuilt?: IsBuilt | undefined;
  /** Overrides for tests. */
  readonly timings?: { readonly connectionInitMs?: number; readonly pingMs?: number };
}

/** Adds WebSocket support to an existing HTTP server. */
export function attachWebSocket(server: Server, options: WebSocketOptions): { close(): Promise<void> } {
  const { services, timings, socketRoute } = options;
  const { clock, logger, metrics } = services;
  const sockets = createSocketServer();
  const logRateLimited = createLogLimiter(clock);
  const outbox = createOutbox(clock);
  const operations = new Operations(options);
  const protocol = createProtocol({ services, operations, connectionInitMs: timings?.connectionInitMs ?? limits.connectionInitMs });
  const pings = startPings(() => sockets.clients, { clock, intervalMs: timings?.pingMs ?? limits.socketPingMs });

  function upgrade(request: IncomingMessage, stream: Duplex, head: Buffer): void {
    stream.on('error', () => stream.destroy());
    const isBuilt = options.isBuilt?.() ?? true;
    if (isBuilt === true) route(request, stream, head);
    else void isBuilt.then((canServe) => (canServe ? route(request, stream, head) : rejectUpgrade(stream, 503)));
  }

  function route(request: IncomingMessage, stream: Duplex, head: Buffer): void {
    const clientInfo = {
      address: clientAddress(request, options.trustedProxies),
      publicUrl: publicUrlOf(request, services.publicUrl),
      userAgent: request.headers['user-agent'],
      isLocal: isLocalClient(request, { trustedProxies: options.trustedProxies, publicUrl: services.publicUrl }),
    };
    const finishUpgrade = (createHandler: HandlerFactory | number) => {
      if (typeof createHandler === 'number') rejectUpgrade(stream, createHandler);
      else if (sockets.clients.size >= shareOf(limits.socketsMax, services.siblings)) rejectUpgrade(stream, 503);
      else sockets.handleUpgrade(request, stream, head, (socket) => open(socket, stream, clientInfo, createHandler));
    };
    if (socketRoute?.path.test(pathOf(request))) return void socketRoute.accept(request).then(finishUpgrade);
    if (pathOf(request) !== options.path) return rejectUpgrade(stream, 404);
    if (options.origins?.canOpenWebSocket(request) === false) return rejectOrigin(request, stream);
    finishUpgrade((client) => protocol.open(client));
  }

  /** Browsers do not tell a page why its handshake failed, so the reason is logged. */
  function rejectOrigin({ headers: { origin } }: IncomingMessage, stream: Duplex): void {
    logRateLimited((skipped) => {
      const hint = 'add the origin to STARLING_ORIGINS, or set STARLING_PUBLIC_URL to the URL of this site';
      logger.warn({ origin, skipped }, `rejected a cross-origin WebSocket; ${hint}`);
    });
    rejectUpgrade(stream, 403);
  }

  function open(socket: WebSocket, stream: Duplex, clientInfo: ClientInfo, createHandler: HandlerFactory): void {
    const client = new Client({ socket, stream, clientInfo, outbox, onTooSlow: () => metrics.slowSubscribers.inc() });
    const handler = createHandler(client);
    pings.watch(socket);
    // ws closes the socket itself, with the right code for an oversized message, a malformed frame or invalid UTF-8.
    socket.on('error', (error) => logger.debug({ code: (error as { code?: string }).code }, 'WebSocket error'));
    // ws sends a pong for every ping. A client that pings without reading could exhaust memory.
    socket.on('ping', () => client.writeOrClose(undefined));
    // By default, ws delivers each message as a single Buffer.
    socket.on('message', (data, isBinary) => void handler.receive(data as Buffer, isBinary));
    socket.once('close', (code, reason) => {
      handler
        .closed(code, reason.toString())
        .catch((error: unknown) => logger.error({ err: error }, 'could not clean up a closed WebSocket'));
    });
  }

  // Some HTTP clients offer h2c on every request, and continue without it.
  Object.assign(server, { shouldUpgradeCallback: ({ headers }: IncomingMessage) => headers.upgrade?.toLowerCase() === 'websocket' });
  server.on('upgrade', upgrade);
  return {
    // The `upgrade` listener stays while the server is listening, so that new WebSockets get a 503 instead of being handled as plain GET
    // requests.
    async close() {
      pings.stop();
      for (const socket of sockets.clients) socket.close(1001, 'Going away');
      const ended = new Promise<void>((resolve) => sockets.close(() => resolve()));
      const grace = new AbortController();
      await Promise.race([ended, clock.sleep(socketCloseMs, grace.signal)]);
      grace.abort();
      for (const socket of sockets.clients) socket.terminate();
      await ended;
    },
  };
}

function createSocketServer(): WebSocketServer {
  return new WebSocketServer({
    noServer: true,
    // Compression would cost 300 KB per client and dominate the time per message.
    perMessageDeflate: false,
    maxPayload: limits.bodyBytesMax,
    maxFragments: limits.messagePartsMax,
    maxBufferedChunks: limits.messagePartsMax,
    // Handle one message per event loop turn. Otherwise, a client that completes an operation and immediately reuses its id would receive
    // the old operation's completion.
    allowSynchronousEvents: false,
    handleProtocols: chooseProtocol,
    // Missing in the type definitions.
    ...{ closeTimeout: socketCloseMs },
  });
}

function pathOf(request: IncomingMessage): string {
  return (request.url ?? '').split('?', 1)[0] ?? '';
}

/** Destroys the socket after the response. HTTP timeouts no longer apply to it, so the client could otherwise hold it open forever. */
function rejectUpgrade(stream: Duplex, status: number): void {
  stream.once('finish', () => stream.destroy());
  stream.end(`HTTP/1.1 ${status} ${STATUS_CODES[status]}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n`);
}
