import type { FastifyInstance, FastifyPluginAsync, FastifyReply, FastifyRequest } from 'fastify';
import { asOneAction } from '../../gateway/context.ts';
import { createNetworkContext } from '../context.ts';
import type { Routes } from '../../gateway/http/server.ts';
import type { NetworkServices } from '../../network/model/context.ts';
import { endpoints } from './endpoints/all.ts';
import type { Route } from './route.ts';
import { findScopedSession } from '../../gateway/sessions/find-session.ts';
import { authenticate } from './transport/access.ts';
import { readBody } from './transport/body.ts';
import { Params } from './transport/params.ts';
import { MastodonError, toMastodonError } from './transport/errors.ts';

type Gateway = Pick<Parameters<Routes>[1], 'admit' | 'clientInfoOf'>;

/**
 * Apps throttle themselves using the X-RateLimit headers. Reads are not rate limited here, so the headers report Mastodon's default limit
 * as almost unused.
 */
const reportedRateLimit = { requests: 300, ms: 300_000 };

/** Any origin is allowed, because authentication never uses cookies. */
const commonHeaders = {
  'access-control-allow-origin': '*',
  'access-control-expose-headers':
    'Link, Mastodon-Async-Refresh, Retry-After, X-RateLimit-Limit, X-RateLimit-Remaining, X-RateLimit-Reset, X-Request-Id',
  'cache-control': 'private, no-store',
  'x-ratelimit-limit': reportedRateLimit.requests,
  'x-ratelimit-remaining': reportedRateLimit.requests - 1,
};

/** The Mastodon client API. It calls the same use cases as GraphQL, and has no business rules of its own. */
export function mastodonRoutes(services: NetworkServices, gateway: Gateway, extraRoutes: readonly Route[] = []): FastifyPluginAsync {
  const resetIn = (ms: number) => ({ 'x-ratelimit-reset': new Date(services.clock.now() + ms).toISOString() });
  return async (app) => {
    // Each route reads its own body, after authentication.
    app.removeAllContentTypeParsers();
    app.addContentTypeParser('*', (_, __, done) => done(null));
    app.addHook('onRequest', (_, reply, done) => {
      reply.headers(commonHeaders).headers(resetIn(reportedRateLimit.ms));
      done();
    });
    app.setErrorHandler((error, _, reply) => {
      const { status, message, retryAfterMs, details } = toMastodonError(error, services.maskError);
      if (status === 401 && !reply.hasHeader('www-authenticate')) reply.header('www-authenticate', 'Bearer error="invalid_token"');
      if (status === 429 || status === 503) reply.header('retry-after', Math.ceil(retryAfterMs / 1_000));
      if (status === 429) reply.header('x-ratelimit-remaining', 0).headers(resetIn(retryAfterMs));
      return reply.code(status).send({ error: message, ...details });
    });
    for (const route of [...endpoints, ...extraRoutes]) addRoute(app, route, services, gateway);
    // Otherwise the website's catch-all route would respond with HTML, which crashes apps.
    app.route({ method: ['GET', 'POST', 'PUT', 'PATCH', 'DELETE'], url: '/api/*', handler: handleUnknown });
    const nonApiPaths = extraRoutes.filter(({ path }) => !path.startsWith('/api/')).flatMap(pathVariants);
    for (const url of new Set(['/api/*', ...nonApiPaths])) app.options(url, handlePreflight);
  };
}

function addRoute(app: FastifyInstance, route: Route, services: NetworkServices, { admit, clientInfoOf }: Gateway): void {
  const { method, onFile, readsBody, isLongLived } = route;

  async function handler(request: FastifyRequest, reply: FastifyReply): Promise<unknown> {
    const query = queryOf(request);
    const session = await authenticate(services, route, authorizationOf(request));
    const context = createNetworkContext(services, session, clientInfoOf(request.raw));
    const body = readsBody ? [] : await readBody(request.raw, onFile && ((name, file) => onFile(name, file, context)));
    const params = new Params([...query, ...body, ...Object.entries(request.params as Record<string, string>)]);
    // Apps expect a request to succeed or fail as a whole, although some need several commands.
    return route.run({ context: method === 'GET' ? context : asOneAction(context), params, request, reply });
  }

  const hasCredentials = async (request: FastifyRequest) => (await findScopedSession(services.sessions, authorizationOf(request))) !== null;
  const isUpload = onFile !== undefined || readsBody;
  const options = {
    config: { hasCredentials, ...(isUpload && { slowBody: true }) },
    ...(!isUpload && !isLongLived && { onRequest: admit }),
  };
  for (const url of pathVariants(route)) app.route({ method, url, handler, exposeHeadRoute: false, ...options });
}

const queryOf = ({ url }: FastifyRequest): URLSearchParams => new URLSearchParams(/\?.*/s.exec(url)?.[0]);

function authorizationOf(request: FastifyRequest): string | undefined {
  if (request.headers.authorization !== undefined) return request.headers.authorization;
  const token = queryOf(request).get('access_token');
  return token ? `Bearer ${token}` : undefined;
}

function pathVariants({ path }: Route): string[] {
  return path.endsWith('*') ? [path] : [path, `${path}/`];
}

/** Apps probe for newer routes, and fall back to older ones only after status 404. */
function handleUnknown(): never {
  throw new MastodonError(404, 'This server does not support this Mastodon API endpoint.');
}

function handlePreflight({ headers }: FastifyRequest, reply: FastifyReply): FastifyReply {
  return reply
    .code(204)
    .header('access-control-allow-methods', 'GET, POST, PUT, PATCH, DELETE')
    .header('access-control-allow-headers', headers['access-control-request-headers'] ?? 'authorization')
    .header('access-control-max-age', 7_200)
    .send();
}
