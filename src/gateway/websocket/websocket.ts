import { STATUS_CODES } from 'node:http';
import type { IncomingMessage, Server } from 'node:http';
import type { Duplex } from 'node:stream';
import type { GraphQLSchema } from 'graphql';
import { WebSocketServer } from 'ws';
import type { WebSocket } from 'ws';
import { limits } from '../../config/limits.ts';
import { createRarely } from '../../platform/rarely.ts';
import type { ClientInfo, GatewayServices } from '../context.ts';
import { clientAddress, publicUrlOf } from '../http/client-info.ts';
import type { Origins } from '../http/origins.ts';
import type { TrustedProxies } from '../../config/addresses/trusted-proxies.ts';
import { shareOf } from '../siblings.ts';
import { Client } from './client.ts';
import { createOutbox } from './outbox.ts';
import { ignoreOffer, takeOnlyWebSockets, wantsWebSocket } from './offered-upgrades.ts';
import { Operations } from './operations.ts';
import { startPings } from './pings.ts';
import { chooseProtocol, createProtocol } from './protocol.ts';
import type { Conversation } from './protocol.ts';

/** How long a closing WebSocket may take to say goodbye. */
const socketCloseMs = 2_000;

type Begin = (client: Client) => Conversation;

/** Another protocol than GraphQL's, open to pages of every origin. */
export interface SocketRoute {
  readonly path: RegExp;
  /** Before the upgrade. A number is the status that refuses it. Never rejects. */
  accept(request: IncomingMessage): Promise<Begin | number>;
}

export interface WebSocketOptions {
  readonly path: string;
  readonly schema: GraphQLSchema;
  readonly services: GatewayServices;
  /** Proxies whose X-Forwarded-For is believed; by default none. */
  readonly trustedProxies?: TrustedProxies;
  /** Pages that may open a WebSocket; by default all. */
  readonly origins?: Origins;
  readonly socketRoute?: SocketRoute | undefined;
  /** Milliseconds; for tests that do not want to wait. */
  readonly timings?: { readonly connectionInitMs?: number; readonly pingMs?: number };
}

/** Takes WebSockets on a server that HTTP has already. */
export function attachWebSocket(server: Server, options: WebSocketOptions): { close(): Promise<void> } {
  const { services, timings, socketRoute } = options;
  const { clock, logger, metrics } = services;
  const sockets = createSocketServer();
  const rarely = createRarely(clock);
  const outbox = createOutbox(clock);
  const operations = new Operations(options);
  const protocol = createProtocol({ services, operations, connectionInitMs: timings?.connectionInitMs ?? limits.connectionInitMs });
  const pings = startPings(() => sockets.clients, { clock, everyMs: timings?.pingMs ?? limits.socketPingMs });

  function upgrade(request: IncomingMessage, stream: Duplex, head: Buffer): void {
    if (!wantsWebSocket(request)) return ignoreOffer(server, request, stream, head);
    stream.on('error', () => stream.destroy());
    const clientInfo = {
      address: clientAddress(request, options.trustedProxies),
      publicUrl: publicUrlOf(request, services.publicUrl),
      userAgent: request.headers['user-agent'],
    };
    const answer = (begin: Begin | number) => {
      if (typeof begin === 'number') refuse(stream, begin);
      else if (sockets.clients.size >= shareOf(limits.socketsMax, services.siblings)) refuse(stream, 503);
      else sockets.handleUpgrade(request, stream, head, (socket) => open(socket, stream, clientInfo, begin));
    };
    if (socketRoute?.path.test(pathOf(request))) return void socketRoute.accept(request).then(answer);
    if (pathOf(request) !== options.path) return refuse(stream, 404);
    if (options.origins?.mayOpenWebSocket(request) === false) return refuseOrigin(request, stream);
    answer((client) => protocol.open(client));
  }

  /** The page learns no reason from its browser, so the log has it. */
  function refuseOrigin({ headers: { origin } }: IncomingMessage, stream: Duplex): void {
    rarely((skipped) => {
      const cure = 'allow its origin with STARLING_ORIGINS, or name the address of this gateway with STARLING_PUBLIC_URL';
      logger.warn({ origin, skipped }, `a web page may not open a WebSocket: ${cure}`);
    });
    refuse(stream, 403);
  }

  function open(socket: WebSocket, stream: Duplex, clientInfo: ClientInfo, begin: Begin): void {
    const client = new Client({ socket, stream, clientInfo, outbox, onTooSlow: () => metrics.slowSubscribers.inc() });
    const conversation = begin(client);
    pings.watch(socket);
    // ws itself closes the socket, with a code that says what was wrong: a message too large, a broken frame, text that is not UTF-8.
    socket.on('error', (error) => logger.debug({ code: (error as { code?: string }).code }, 'a WebSocket failed'));
    // ws itself answers each ping. A client that sends pings and does not read the answers would fill the memory.
    socket.on('ping', () => client.writeOrClose(undefined));
    // By default ws gives each message as one buffer.
    socket.on('message', (data, isBinary) => void conversation.receive(data as Buffer, isBinary));
    socket.once('close', (code, reason) => {
      conversation
        .closed(code, reason.toString())
        .catch((error: unknown) => logger.error({ err: error }, 'the end of a WebSocket could not be handled'));
    });
  }

  takeOnlyWebSockets(server);
  server.on('upgrade', upgrade);
  return {
    // `upgrade` stays: the server still listens, and `sockets` answers new WebSockets with 503. Without it they would get the 405 of a GET.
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
    // Compression would cost 300 KB for each client, and more time for each message than all else.
    perMessageDeflate: false,
    maxPayload: limits.bodyBytesMax,
    maxFragments: limits.messagePartsMax,
    maxBufferedChunks: limits.messagePartsMax,
    // One message in each turn of the event loop. Otherwise a client that completes an operation and reuses its id at once would get the end of the old one.
    allowSynchronousEvents: false,
    handleProtocols: chooseProtocol,
    // Missing in the type definitions.
    ...{ closeTimeout: socketCloseMs },
  });
}

function pathOf(request: IncomingMessage): string {
  return (request.url ?? '').split('?', 1)[0] ?? '';
}

/** Destroys the connection after the answer. HTTP has given it away with all its time limits, so a client could hold it for ever. */
function refuse(stream: Duplex, status: number): void {
  stream.once('finish', () => stream.destroy());
  stream.end(`HTTP/1.1 ${status} ${STATUS_CODES[status]}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n`);
}
