import type { IncomingMessage } from 'node:http';
import type { FastifyPluginAsync, FastifyReply, FastifyRequest } from 'fastify';
import type { ClientInfo } from '../../gateway/context.ts';
import { findCredentials } from '../../gateway/sessions/credentials.ts';
import type { NetworkServices } from '../../network/model/context.ts';
import { listEvents } from '../../network/integration/event-feed/service.ts';
import { createNetworkContext } from '../context.ts';
import { parseParameters, type QueryString, eventParameters, notificationParameters } from './parameters.ts';
import { listAllNotifications } from '../../network/integration/notification-feed/service.ts';
import { sendServerApiError } from '../server-api-error.ts';

/** The feeds have their own limit instead of admission control, where waiting requests would occupy the slots of all others. */
export function eventRoutes(services: NetworkServices, clientInfoOf: (request: IncomingMessage) => ClientInfo): FastifyPluginAsync {
  return async (app) => {
    const openRequests = new Set<() => void>();
    let isClosing = false;

    app.addHook('preClose', async () => {
      isClosing = true;
      for (const end of openRequests) end();
    });

    /** The signal aborts when the client has received the response or has gone, or when the gateway stops. */
    async function open({ raw }: FastifyRequest, reply: FastifyReply) {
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
      void reply.header('cache-control', 'no-store');
      return { context, signal: ending.signal };
    }

    app.get<{ Querystring: QueryString }>('/events', { exposeHeadRoute: false }, async (request, reply) => {
      const { context, signal } = await open(request, reply);
      const page = await listEvents(context, { ...parseParameters(request.query, eventParameters), signal });
      return reply.type('application/json; charset=utf-8').send(page.body);
    });

    // The path `/notifications` is a page of the website.
    app.get<{ Querystring: QueryString }>('/events/notifications', { exposeHeadRoute: false }, async (request, reply) => {
      const { context, signal } = await open(request, reply);
      return listAllNotifications(context, { ...parseParameters(request.query, notificationParameters), signal });
    });

    app.setErrorHandler((error: Error, _, reply) => sendServerApiError(services, error, reply));
  };
}
