import { isUtf8 } from 'node:buffer';
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import { errorCodes } from 'fastify';
import type { FastifyInstance, FastifyReply, onRequestHookHandler } from 'fastify';
import type { GraphQLFormattedError } from 'graphql';
import type { Clock } from '../../platform/clock.ts';
import { limits } from '../../config/limits.ts';
import type { GatewayServices } from '../context.ts';
import { apiError, badUserInput, retryAfterMs } from '../errors.ts';
import type { Origins, TrustedProxies } from './client-info.ts';
import { CompressedBody } from './faults.ts';

// What every request passes before its route: a time-out, headers that protect, its turn, and a limit on its body.

/** How often connections are checked for the time-outs of headers and requests. */
export const timeoutsCheckMs = 2_000;

interface GuardOptions {
  readonly origins: Origins;
  readonly trustedProxies?: TrustedProxies;
  readonly isDatabaseBusy?: () => boolean;
}

/** Returns the hook by which a route lets its requests wait their turn. */
export function guardRequests(app: FastifyInstance, services: GatewayServices, options: GuardOptions): onRequestHookHandler {
  limitSlowBodies(app, services.clock);
  protectAndMeasure(app, services, options.origins);
  warnOfUnknownProxy(app, services, options.trustedProxies);
  const admission = new Admission({ clock: services.clock, isDatabaseBusy: options.isDatabaseBusy ?? (() => false) });
  app.server.on('connection', () => admission.noteConnection());
  return (_, reply, done) => admission.enter(reply.raw, done);
}

/** Node has one time-out for all requests, which is that of uploads. This keeps the shorter one for others, and for uploads that were refused. */
function limitSlowBodies(app: FastifyInstance, clock: Clock): void {
  const newest = new Map<Socket, { readonly reply: FastifyReply; readonly since: number } | undefined>();
  let cancel: (() => void) | undefined;
  function check(): void {
    for (const [socket, open] of newest) {
      if (open === undefined || open.reply.request.raw.complete || socket.destroyed) newest.delete(socket);
      else if (clock.monotonicMs() - open.since >= limits.requestTimeoutMs && !mayBeSlow(open.reply))
        app.server.emit('clientError', Object.assign(new Error('Request timeout'), { code: 'ERR_HTTP_REQUEST_TIMEOUT' }), socket);
    }
    cancel = newest.size > 0 ? clock.after(timeoutsCheckMs, check) : undefined;
  }
  app.addHook('onRequest', ({ raw }, reply, done) => {
    newest.set(raw.socket, { reply, since: clock.monotonicMs() });
    cancel ??= clock.after(timeoutsCheckMs, check);
    done();
  });
  // Kept until the next check, all that a request has made would reach the old generation, whose collection holds up others.
  app.addHook('onResponse', ({ raw }, reply, done) => {
    if (raw.complete && newest.get(raw.socket)?.reply === reply) newest.set(raw.socket, undefined);
    done();
  });
  app.addHook('onClose', async () => cancel?.());
}

const mayBeSlow = ({ sent, request }: FastifyReply) => !sent && 'slowBody' in request.routeOptions.config;

const guards = {
  'x-content-type-options': 'nosniff',
  'x-frame-options': 'DENY',
  'referrer-policy': 'no-referrer',
  'content-security-policy': "default-src 'none'; frame-ancestors 'none'",
};

export function sendFault(reply: FastifyReply, status: number, fault: GraphQLFormattedError): FastifyReply {
  return reply
    .headers(guards)
    .code(status)
    .type('application/json; charset=utf-8')
    .send(JSON.stringify({ errors: [fault] }));
}

function protectAndMeasure(app: FastifyInstance, { metrics }: GatewayServices, origins: Origins): void {
  app.addHook('onRequest', (request, reply, done) => {
    reply.headers(guards).headers(origins.headersFor(request.raw));
    done();
  });
  app.options('*', (request, reply) => reply.code(204).headers(origins.preflightHeaders(request.raw)).send());
  app.addHook('onResponse', (request, reply, done) => {
    // Not the path: clients could make ever new ones.
    metrics.httpSeconds.observe({ route: request.routeOptions.url ?? 'none', status: reply.statusCode }, reply.elapsedTime / 1_000);
    done();
  });
}

/** Once: any client can send that header. */
function warnOfUnknownProxy(app: FastifyInstance, { logger }: GatewayServices, trusted: TrustedProxies | undefined): void {
  let warned = false;
  app.addHook('onRequest', ({ raw: { headers, socket } }, _, done) => {
    if (!warned && headers['x-forwarded-for'] !== undefined && !trusted?.includes(socket.remoteAddress ?? '')) {
      warned = true;
      logger.warn(
        {},
        'X-Forwarded-For came from a proxy that is not trusted, so its clients share the limits on log-ins: name it with STARLING_TRUST_PROXY',
      );
    }
    done();
  });
}

// Admission control: an overloaded gateway goes on answering about as many requests as it can.
//
// A request begins at once, unless the gateway or its database is behind. Then few run at a time, and the others wait, which costs next to nothing.
// A request is dropped when its client has gone, and refused after `limits.requestWaitMs`. So nobody works for clients that have given up.
//
// Node takes a single new connection in each turn of the event loop, and a busy gateway has fewer than a hundred turns in a second. So after a
// new connection no request begins until a turn has brought none. Such turns are short, and those who connect wait no longer than the others.

/** Requests that run at the same time while the database is behind, or the gateway. The second is more, since many commands share one sync of the log. */
const runningMaxOfDatabase = 16;
const runningMaxOfGateway = 64;

/** Requests that begin in one turn of the event loop: how long the next one takes shows whether they are too many. */
const beginInTurnMax = 16;

/** A gateway whose turn of the event loop took longer is behind. */
const longTurnMs = 20;

/** However many connections come, requests get a turn after this time. */
const connectingMaxMs = 20;

/** Pause before looking again whether there is room. */
const fullPauseMs = 2;

interface Waiting {
  readonly response: ServerResponse;
  readonly since: number;
  readonly begin: (refusal?: Error) => void;
}

export class Admission {
  readonly #clock: Clock;
  readonly #isDatabaseBusy: () => boolean;
  /** The oldest first. */
  readonly #waiting: Waiting[] = [];
  /** No set: the tables that V8 drops as a set changes would keep ended requests alive until the next full collection. */
  #running = 0;
  #begunInTurn = 0;
  #isBehind = false;
  #hasNextTurn = false;
  #hasConnectedInTurn = false;
  /** Undefined unless new connections go first. */
  #connectingSince: number | undefined;

  constructor({ clock, isDatabaseBusy }: { readonly clock: Clock; readonly isDatabaseBusy: () => boolean }) {
    this.#clock = clock;
    this.#isDatabaseBusy = isDatabaseBusy;
  }

  /** Calls `begin` when it is the request's turn, with OVERLOADED when that takes too long, and never when the client goes away. */
  enter(response: ServerResponse, begin: (refusal?: Error) => void): void {
    this.#waiting.push({ response, since: this.#clock.monotonicMs(), begin });
    this.#beginWaiting();
  }

  /** The server has taken a new connection. More may wait behind it. */
  noteConnection(): void {
    this.#hasConnectedInTurn = true;
    this.#connectingSince ??= this.#clock.monotonicMs();
    this.#planTurn();
  }

  #beginWaiting(): void {
    this.#refuseLate();
    while (this.#waiting.length > 0 && this.#begunInTurn < beginInTurnMax && this.#hasRoom()) this.#beginFirst();
    this.#planTurn();
  }

  #planTurn(): void {
    const isAtOnce = this.#begunInTurn > 0 || this.#connectingSince !== undefined;
    if (this.#hasNextTurn || (this.#waiting.length === 0 && !isAtOnce)) return;
    this.#hasNextTurn = true;
    const plannedAt = this.#clock.monotonicMs();
    if (isAtOnce) setImmediate(() => this.#turn(plannedAt));
    else this.#clock.after(fullPauseMs, () => this.#turn(plannedAt + fullPauseMs));
  }

  #turn(plannedAt: number): void {
    const now = this.#clock.monotonicMs();
    const since = this.#connectingSince;
    // A turn in which nothing begins is short, also on a gateway that is behind.
    this.#isBehind = now - plannedAt > longTurnMs || (this.#isBehind && since !== undefined && this.#begunInTurn === 0);
    if (since !== undefined && (!this.#hasConnectedInTurn || now - since >= connectingMaxMs)) this.#connectingSince = undefined;
    this.#hasNextTurn = false;
    this.#hasConnectedInTurn = false;
    this.#begunInTurn = 0;
    this.#beginWaiting();
  }

  #hasRoom(): boolean {
    if (this.#connectingSince !== undefined) return false;
    if (this.#running < runningMaxOfDatabase) return true;
    return !(this.#isBehind && this.#running >= runningMaxOfGateway) && !this.#isDatabaseBusy();
  }

  #refuseLate(): void {
    const lateSince = this.#clock.monotonicMs() - limits.requestWaitMs;
    while (this.#waiting[0] !== undefined && this.#waiting[0].since <= lateSince) {
      const { response, begin } = this.#waiting.shift()!;
      if (!isGone(response)) begin(apiError('OVERLOADED', undefined, { retryAfterMs }));
    }
  }

  #beginFirst(): void {
    const { response, begin } = this.#waiting.shift()!;
    if (isGone(response)) return;
    this.#begunInTurn += 1;
    this.#running += 1;
    const { socket } = response.req;
    let isRunning = true;
    const end = () => {
      socket.off('close', end);
      if (isRunning) this.#running -= 1;
      isRunning = false;
    };
    response.once('close', end);
    // Where a client sends many requests without waiting, only the first response hears that the connection broke.
    socket.setMaxListeners(0).once('close', end);
    begin();
  }
}

function isGone({ req }: ServerResponse): boolean {
  return req.socket.destroyed;
}

/** @throws BAD_USER_INPUT and errors about bodies that `describeFault` knows. */
export async function readText(payload: IncomingMessage): Promise<string> {
  if ((payload.headers['content-encoding'] ?? 'identity') !== 'identity') throw new CompressedBody();
  const body = await readBody(payload);
  // Other bytes would become question marks without a word.
  if (!isUtf8(body)) throw badUserInput('The body is not UTF-8.');
  return body.toString();
}

/**
 * Reads a body into one buffer. Fastify keeps each chunk until the last has come. A client may send single bytes, and each chunk takes hundreds of bytes of
 * memory. @throws when there are more than `limits.bodyBytesMax`, or the client goes away.
 */
function readBody(payload: IncomingMessage): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    let room = Buffer.alloc(0);
    let length = 0;
    if (Number(payload.headers['content-length']) > limits.bodyBytesMax) return reject(new errorCodes.FST_ERR_CTP_BODY_TOO_LARGE());
    payload.on('data', take);
    payload.once('end', () => resolve(room.subarray(0, length)));
    payload.once('error', () => reject(badUserInput('The body broke off.')));

    function take(chunk: Buffer): void {
      const longer = length + chunk.length;
      if (longer > limits.bodyBytesMax) {
        payload.off('data', take);
        return reject(new errorCodes.FST_ERR_CTP_BODY_TOO_LARGE());
      }
      if (longer > room.length) {
        const grown = Buffer.allocUnsafe(Math.max(longer, 2 * room.length));
        room.copy(grown, 0, 0, length);
        room = grown;
      }
      chunk.copy(room, length);
      length = longer;
    }
  });
}
