import type { Socket } from 'node:net';
import type { FastifyInstance, FastifyReply, onRequestHookHandler } from 'fastify';
import type { GraphQLFormattedError } from 'graphql';
import type { Clock } from '../../platform/clock.ts';
import { limits } from '../../config/limits.ts';
import type { GatewayServices } from '../context.ts';
import type { Origins } from './origins.ts';
import type { TrustedProxies } from '../../config/addresses/trusted-proxies.ts';
import { hasUntrustedProxy } from './client-info.ts';
import { Admission } from './admission.ts';
import type { IsBuilt } from '../../projections/runner/initial-build.ts';
import { apiError } from '../errors.ts';
import { serverMessage } from '../../i18n/server-message.ts';

// Hooks that run before every route: body timeouts, security headers, CORS, metrics and admission control.

/** The interval between checks for header and request timeouts. */
export const timeoutsCheckMs = 2_000;

declare module 'fastify' {
  interface FastifyContextConfig {
    /** A longer timeout for the request's body, in milliseconds. True means `limits.uploadTimeoutMs`. */
    readonly slowBody?: boolean | number;
  }
}

interface GuardOptions {
  readonly origins: Origins;
  readonly trustedProxies?: TrustedProxies;
  readonly isDatabaseBusy?: () => boolean;
  readonly isBuilt?: IsBuilt | undefined;
}

/** Installs the global hooks, and returns the admission control hook for routes to opt into. */
export function guardRequests(app: FastifyInstance, services: GatewayServices, options: GuardOptions): onRequestHookHandler {
  limitSlowBodies(app, services.clock);
  addHeadersAndMetrics(app, services, options.origins);
  warnAboutUntrustedProxy(app, services, options.trustedProxies);
  const admission = new Admission({ clock: services.clock, isDatabaseBusy: options.isDatabaseBusy ?? (() => false) });
  app.server.on('connection', () => admission.recordConnection());
  return (_, reply, done) => {
    const isBuilt = options.isBuilt?.() ?? true;
    if (isBuilt === true) return admission.enter(reply.raw, done);
    const refuse = () => done(apiError('OVERLOADED', serverMessage('error.rebuilding'), { retryAfterMs: limits.caughtUpTimeoutMs }));
    void isBuilt.then((canServe) => (canServe ? admission.enter(reply.raw, done) : refuse()));
  };
}

/**
 * Node has a single request timeout, which is set for archives. This enforces the shorter timeouts on other requests and on rejected uploads.
 */
function limitSlowBodies(app: FastifyInstance, clock: Clock): void {
  const latestRequests = new Map<Socket, { readonly reply: FastifyReply; readonly since: number } | undefined>();
  let cancel: (() => void) | undefined;
  function check(): void {
    for (const [socket, open] of latestRequests) {
      if (open === undefined || open.reply.request.raw.complete || socket.destroyed) latestRequests.delete(socket);
      else if (clock.monotonicMs() - open.since >= bodyTimeoutMs(open.reply))
        app.server.emit('clientError', Object.assign(new Error('Request timeout'), { code: 'ERR_HTTP_REQUEST_TIMEOUT' }), socket);
    }
    cancel = latestRequests.size > 0 ? clock.after(timeoutsCheckMs, check) : undefined;
  }
  app.addHook('onRequest', ({ raw }, reply, done) => {
    latestRequests.set(raw.socket, { reply, since: clock.monotonicMs() });
    cancel ??= clock.after(timeoutsCheckMs, check);
    done();
  });
  // Release the request now. If it were retained until the next check, its objects would reach the old generation and cause GC pauses.
  app.addHook('onResponse', ({ raw }, reply, done) => {
    if (raw.complete && latestRequests.get(raw.socket)?.reply === reply) latestRequests.set(raw.socket, undefined);
    done();
  });
  app.addHook('onClose', async () => cancel?.());
}

function bodyTimeoutMs({ sent, request }: FastifyReply): number {
  const { config } = request.routeOptions;
  if (sent || !config.slowBody) return limits.requestTimeoutMs;
  return typeof config.slowBody === 'number' ? config.slowBody : limits.uploadTimeoutMs;
}

const securityHeaders = {
  'x-content-type-options': 'nosniff',
  'x-frame-options': 'DENY',
  'referrer-policy': 'no-referrer',
  'content-security-policy': "default-src 'none'; frame-ancestors 'none'",
};

export function sendGraphqlError(reply: FastifyReply, status: number, error: GraphQLFormattedError): FastifyReply {
  return reply
    .headers(securityHeaders)
    .code(status)
    .type('application/json; charset=utf-8')
    .send(JSON.stringify({ errors: [error] }));
}

function addHeadersAndMetrics(app: FastifyInstance, { metrics }: GatewayServices, origins: Origins): void {
  app.addHook('onRequest', (request, reply, done) => {
    reply.headers(securityHeaders).headers(origins.headersFor(request.raw));
    done();
  });
  app.options('*', (request, reply) => reply.code(204).headers(origins.preflightHeaders(request.raw)).send());
  app.addHook('onResponse', (request, reply, done) => {
    // Label by route, not path, so that clients cannot create unlimited label values.
    metrics.httpSeconds.observe({ route: request.routeOptions.url ?? 'none', status: reply.statusCode }, reply.elapsedTime / 1_000);
    done();
  });
}

/** Warns only once, because any client can send the header. */
function warnAboutUntrustedProxy(app: FastifyInstance, { logger }: GatewayServices, trusted: TrustedProxies | undefined): void {
  let warned = false;
  app.addHook('onRequest', ({ raw }, _, done) => {
    if (!warned && raw.headers['x-forwarded-for'] !== undefined && hasUntrustedProxy(raw, trusted)) {
      warned = true;
      logger.warn(
        {},
        'ignoring X-Forwarded-For from an untrusted proxy, so all its clients share one login rate limit; add the proxy to STARLING_TRUST_PROXY',
      );
    }
    done();
  });
}
