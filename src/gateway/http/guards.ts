import type { Socket } from 'node:net';
import type { FastifyInstance, FastifyReply, onRequestHookHandler } from 'fastify';
import type { GraphQLFormattedError } from 'graphql';
import type { Clock } from '../../platform/clock.ts';
import { limits } from '../../config/limits.ts';
import type { GatewayServices } from '../context.ts';
import type { Origins } from './origins.ts';
import type { TrustedProxies } from '../../config/addresses/trusted-proxies.ts';
import { Admission } from './admission.ts';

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
