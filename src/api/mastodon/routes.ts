import type { FastifyInstance, FastifyPluginAsync, FastifyReply, FastifyRequest } from 'fastify';
import { createNetworkContext } from '../context.ts';
import type { Routes } from '../../gateway/http/server.ts';
import type { NetworkServices } from '../../network/model/context.ts';
import { endpoints } from './endpoints/all.ts';
import type { Route } from './route.ts';
import { signIn } from './transport/access.ts';
import { readBody } from './transport/body.ts';
import { Params } from './transport/params.ts';
import { Refusal, refusalOf } from './transport/refusal.ts';

type Gateway = Pick<Parameters<Routes>[1], 'admit' | 'clientInfoOf'>;

/** Apps pace themselves by these headers. Reading is not counted here, so they tell of Mastodon's allowance, hardly used. */
const allowance = { requests: 300, ms: 300_000 };

/** No cookie opens anything, so pages of every origin may ask. */
const everyAnswer = {
  'access-control-allow-origin': '*',
  'access-control-expose-headers': 'Link, Retry-After, X-RateLimit-Limit, X-RateLimit-Remaining, X-RateLimit-Reset, X-Request-Id',
  'cache-control': 'private, no-store',
  'x-ratelimit-limit': allowance.requests,
  'x-ratelimit-remaining': allowance.requests - 1,
};

/** Mastodon's client API, for the apps that people have. It calls the resolvers of GraphQL, so it has no rules of its own. `more`: of other subjects. */
export function mastodonRoutes(services: NetworkServices, gateway: Gateway, more: readonly Route[] = []): FastifyPluginAsync {
  const resetIn = (ms: number) => ({ 'x-ratelimit-reset': new Date(services.clock.now() + ms).toISOString() });
  return async (app) => {
    // A route reads the body itself, once it knows who sends it.
    app.removeAllContentTypeParsers();
    app.addContentTypeParser('*', (_, __, done) => done(null));
    app.addHook('onRequest', (_, reply, done) => {
      reply.headers(everyAnswer).headers(resetIn(allowance.ms));
      done();
    });
    app.setErrorHandler((error, _, reply) => {
      const { status, message, retryAfterMs, more: details } = refusalOf(error, services.maskError);
      if (status === 401 && !reply.hasHeader('www-authenticate')) reply.header('www-authenticate', 'Bearer error="invalid_token"');
      if (status === 429 || status === 503) reply.header('retry-after', Math.ceil(retryAfterMs / 1_000));
      if (status === 429) reply.header('x-ratelimit-remaining', 0).headers(resetIn(retryAfterMs));
      return reply.code(status).send({ error: message, ...details });
    });
    for (const route of [...endpoints, ...more]) addRoute(app, route, services, gateway);
    // Otherwise the site would answer, and apps crash over HTML.
    app.route({ method: ['GET', 'POST', 'PUT', 'PATCH', 'DELETE'], url: '/api/*', handler: answerUnknown });
    const elsewhere = more.filter(({ path }) => !path.startsWith('/api/')).flatMap(spellingsOf);
    for (const url of new Set(['/api/*', ...elsewhere])) app.options(url, answerPreflight);
  };
}

function addRoute(app: FastifyInstance, route: Route, services: NetworkServices, { admit, clientInfoOf }: Gateway): void {
  const { method, takeFile, lasting } = route;

  async function handler(request: FastifyRequest, reply: FastifyReply): Promise<unknown> {
    const query = new URLSearchParams(/\?.*/s.exec(request.url)?.[0]);
    const token = query.get('access_token');
    const session = await signIn(services, route, request.headers.authorization ?? (token ? `Bearer ${token}` : undefined));
    const context = createNetworkContext(services, session, clientInfoOf(request.raw));
    const body = await readBody(request.raw, takeFile && ((name, file) => takeFile(name, file, context)));
    const params = new Params([...query, ...body, ...Object.entries(request.params as Record<string, string>)]);
    return route.run({ context, params, request, reply });
  }

  const options = takeFile ? { config: { slowBody: true } } : lasting ? {} : { onRequest: admit };
  for (const url of spellingsOf(route)) app.route({ method, url, handler, exposeHeadRoute: false, ...options });
}

function spellingsOf({ path }: Route): string[] {
  return path.endsWith('*') ? [path] : [path, `${path}/`];
}

function answerUnknown({ method }: FastifyRequest): never {
  throw new Refusal(method === 'GET' ? 404 : 422, 'This server does not have that part of the Mastodon API.');
}

function answerPreflight({ headers }: FastifyRequest, reply: FastifyReply): FastifyReply {
  return reply
    .code(204)
    .header('access-control-allow-methods', 'GET, POST, PUT, PATCH, DELETE')
    .header('access-control-allow-headers', headers['access-control-request-headers'] ?? 'authorization')
    .header('access-control-max-age', 7_200)
    .send();
}
