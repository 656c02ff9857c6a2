import type { IncomingMessage } from 'node:http';
import type { FastifyPluginAsync } from 'fastify';
import type { ClientInfo } from '../../gateway/context.ts';
import { httpStatusOf, retryAfterMs } from '../../gateway/errors.ts';
import { findCredentials } from '../../gateway/sessions/credentials.ts';
import type { NetworkServices } from '../../network/model/context.ts';
import { listEvents } from '../../network/reporting/event-feed/service.ts';
import { createNetworkContext } from '../context.ts';
import { parseParameters, type QueryString } from './parameters.ts';

/** `GET /events` has its own limit instead of admission control, where waiting requests would occupy the slots of all others. */
export function eventRoutes(services: NetworkServices, clientInfoOf: (request: IncomingMessage) => ClientInfo): FastifyPluginAsync {
  return async (app) => {
    const openRequests = new Set<() => void>();
    let isClosing = false;

    app.addHook('preClose', async () => {
      isClosing = true;
      for (const end of openRequests) end();
    });

    app.get<{ Querystring: QueryString }>('/events', { exposeHeadRoute: false }, async ({ raw, query }, reply) => {
      const { session, hasServerKey } = await findCredentials(services, raw.headers);
      const context = createNetworkContext(services, session, clientInfoOf(raw), hasServerKey);
      const { socket } = raw;
      const ending = new AbortController();
      const end = (): void => {
        openRequests.delete(end);
        socket.off('close', end);
        ending.abort();
      };
      openRequests.add(end);
      reply.raw.once('close', end);
      // With HTTP pipelining, only the first response emits `close` when the connection drops.
      socket.once('close', end);
      if (isClosing || socket.destroyed) end();
      const page = await listEvents(context, { ...parseParameters(query), signal: ending.signal });
      return reply.header('cache-control', 'no-store').type('application/json; charset=utf-8').send(page.body);
    });

    app.setErrorHandler((error: Error, _, reply) => {
      const { message, extensions = {} } = services.maskError(error);
      const { code, errorId } = extensions;
      if ('retryAfterMs' in extensions) reply.header('retry-after', retryAfterMs / 1_000);
      return reply.code(httpStatusOf(code)).send({ error: { code, message, errorId } });
    });
  };
}
