import { isUtf8 } from 'node:buffer';
import type { IncomingMessage } from 'node:http';
import { type FastifyPluginAsync, errorCodes } from 'fastify';
import { limits } from '../../config/limits.ts';
import { requireServerKey, type ClientInfo } from '../../gateway/context.ts';
import { badUserInput } from '../../gateway/errors.ts';
import { findCredentials } from '../../gateway/sessions/credentials.ts';
import type { NetworkServices } from '../../network/model/context.ts';
import { createNetworkContext } from '../context.ts';
import { sendServerApiError } from '../server-api-error.ts';
import { migrateLines } from '../../network/integration/migration/service.ts';
import { readBody } from '../../gateway/http/bodies.ts';
import { formatPosition } from '../../events/position.ts';

/** `POST /migrate` takes a batch of a product's existing data as JSON Lines. */
export function migrationRoutes(services: NetworkServices, clientInfoOf: (request: IncomingMessage) => ClientInfo): FastifyPluginAsync {
  return async (app) => {
    // The handler reads the body, after authentication.
    app.removeAllContentTypeParsers();
    app.addContentTypeParser('*', (_, __, done) => done(null));

    app.post('/migrate', async ({ raw, headers }) => {
      const { session, hasServerKey } = await findCredentials(services, headers);
      const context = createNetworkContext(services, session, clientInfoOf(raw), hasServerKey);
      requireServerKey(context);
      const result = await migrateLines(context, await readLines(raw));
      const tail = await services.logTail();
      return { ...result, position: tail ? formatPosition(tail) : null };
    });

    app.setErrorHandler((error: Error, _, reply) => sendServerApiError(services, error, reply));
  };
}

async function readLines(request: IncomingMessage): Promise<string> {
  const body = await readBody(request, limits.migrationBytesMax).catch((error: unknown) => {
    if (!(error instanceof errorCodes.FST_ERR_CTP_BODY_TOO_LARGE)) throw error;
    throw badUserInput(`A request can have at most ${limits.migrationBytesMax} bytes. Send the other rows in further requests.`);
  });
  if (!isUtf8(body)) throw badUserInput('The body must be uncompressed UTF-8.');
  return body.toString();
}
