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
import { migrationSwitches, toOptions, type MigrationOptions } from '../../network/integration/migration/batch.ts';
import { migrateLines } from '../../network/integration/migration/service.ts';
import { readBody } from '../../gateway/http/bodies.ts';
import { formatPosition } from '../../events/position.ts';

/** `POST /migrate` takes a batch of a product's existing data as JSON Lines. */
export function migrationRoutes(services: NetworkServices, clientInfoOf: (request: IncomingMessage) => ClientInfo): FastifyPluginAsync {
  return async (app) => {
    // The handler reads the body, after authentication.
    app.removeAllContentTypeParsers();
    app.addContentTypeParser('*', (_, __, done) => done(null));

    app.post('/migrate', async ({ raw, headers, query }) => {
      const { session, hasServerKey } = await findCredentials(services, headers);
      const context = createNetworkContext(services, session, clientInfoOf(raw), hasServerKey);
      requireServerKey(context);
      const options = parseOptions(query as Readonly<Record<string, unknown>>);
      const { created, updated, ...rest } = await migrateLines(context, await readLines(raw), options);
      const tail = await services.logTail();
      return { created, ...(options.mode === 'update' && { updated }), ...rest, position: tail ? formatPosition(tail) : null };
    });

    app.setErrorHandler((error: Error, _, reply) => sendServerApiError(services, error, reply));
  };
}

/** An unknown parameter is refused, because a misspelled `compare` would write the rows. */
function parseOptions(query: Readonly<Record<string, unknown>>): MigrationOptions {
  const isOn = (name: string) => query[name] === 'true' || query[name] === '';
  if (!Object.keys(query).every((name) => migrationSwitches.some((each) => each === name) && (isOn(name) || query[name] === 'false')))
    throw badUserInput(`The query parameters are ${migrationSwitches.join(', ')}. Each must be true or false.`);
  const options = toOptions({ update: isOn('update'), history: isOn('history'), compare: isOn('compare') });
  if (options === undefined) throw badUserInput('"compare" writes nothing, so it cannot be combined with "update" or "history".');
  return options;
}

async function readLines(request: IncomingMessage): Promise<string> {
  const body = await readBody(request, limits.migrationBytesMax).catch((error: unknown) => {
    if (!(error instanceof errorCodes.FST_ERR_CTP_BODY_TOO_LARGE)) throw error;
    throw badUserInput(`A request can have at most ${limits.migrationBytesMax} bytes. Send the other rows in further requests.`);
  });
  if (!isUtf8(body)) throw badUserInput('The body must be uncompressed UTF-8.');
  return new TextDecoder().decode(body);
}
