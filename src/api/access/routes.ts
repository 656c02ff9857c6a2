import type { IncomingMessage } from 'node:http';
import type { FastifyInstance, FastifyRequest } from 'fastify';
import type { ClientInfo } from '../../gateway/context.ts';
import { findCredentials } from '../../gateway/sessions/credentials.ts';
import { bearerTokenOf } from '../../gateway/sessions/find-session.ts';
import type { NetworkServices } from '../../network/model/context.ts';
import { anonymousRoutes } from './allowlist.ts';
import { isClosedTo } from '../../network/instance/members-only/setting.ts';
import { missingCredentialsError } from './policy.ts';

declare module 'fastify' {
  interface FastifyContextConfig {
    /** The route serves a file of the build, such as a script or the empty web client, so it needs no entry in the allowlist. */
    readonly isStatic?: boolean;
    /** For a route that accepts other credentials than a session token or a server key. */
    readonly hasCredentials?: (request: FastifyRequest) => Promise<boolean>;
  }
}

export const staticRoute = { config: { isStatic: true } };

/** Guards every route that is not on the allowlist. The route's own error handler formats the response. */
export function guardRoutes(app: FastifyInstance, services: NetworkServices, clientInfoOf: (request: IncomingMessage) => ClientInfo): void {
  async function hasSessionOrKey({ headers }: FastifyRequest): Promise<boolean> {
    if (services.serverKeys?.includes(bearerTokenOf(headers.authorization ?? '') ?? '')) return true;
    return (await findCredentials(services, headers)).session !== null;
  }

  // This stage comes after admission control and the CORS headers, and before the body is read.
  app.addHook('preParsing', (request, _, __, done) => {
    if (!isClosedTo(services, clientInfoOf(request.raw)) || isAllowed(request)) return done();
    const { hasCredentials = hasSessionOrKey } = request.routeOptions.config;
    hasCredentials(request).then((isKnown) => done(isKnown ? null : missingCredentialsError(services)), done);
  });
}

function isAllowed({ method, is404, routeOptions: { url = '', config } }: FastifyRequest): boolean {
  if (method === 'OPTIONS' || is404 || config.isStatic) return true;
  return anonymousRoutes.has(`${method === 'HEAD' ? 'GET' : method} ${url.replace(/(?<=.)\/$/, '')}`);
}
