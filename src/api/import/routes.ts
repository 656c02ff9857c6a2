import type { IncomingMessage } from 'node:http';
import type { FastifyPluginAsync, FastifyRequest } from 'fastify';
import { limits } from '../../config/limits.ts';
import type { ClientInfo } from '../../gateway/context.ts';
import { badUserInput, httpStatusOf, serverMessageOf } from '../../gateway/errors.ts';
import { findCredentials } from '../../gateway/sessions/credentials.ts';
import type { Context, NetworkServices } from '../../network/model/context.ts';
import { failureMessages } from '../../network/integration/import/failures.ts';
import { cancelImport, checkImport, getLatestImport, startImport } from '../../network/integration/import/service.ts';
import type { ImportRow } from '../../network/integration/import/table.ts';
import { createNetworkContext } from '../context.ts';
import { requireScope } from '../../network/identity/external-users/scopes.ts';

type WithOptions = { Querystring: { visibility?: unknown; server?: unknown; kind?: unknown; bytes?: unknown } };

const rawBodyRequired = 'Send the file itself as the request body, with "Content-Type: application/octet-stream".';

/** `POST /import` uploads the authenticated user's archive, `GET /import` reports the progress, and `DELETE /import` cancels. */
export function importRoutes(services: NetworkServices, clientInfoOf: (request: IncomingMessage) => ClientInfo): FastifyPluginAsync {
  async function contextOf({ raw, headers, method }: FastifyRequest): Promise<Context> {
    const { session, hasServerKey } = await findCredentials(services, headers);
    if (method !== 'GET') requireScope({ session });
    return createNetworkContext(services, session, clientInfoOf(raw), hasServerKey);
  }

  return async (app) => {
    // The use case reads the body, after authentication.
    app.removeAllContentTypeParsers();
    app.addContentTypeParser('*', (_, __, done) => done(null));
    app.addHook('onRequest', async (_, reply) => void reply.header('cache-control', 'no-store'));

    app.get('/import', async (request) => describeLatest(await contextOf(request)));

    app.get<WithOptions>('/import/check', async (request) => {
      const context = await contextOf(request);
      await checkImport(context, { ...request.query, bytes: Number(request.query.bytes) });
      return describeLatest(context);
    });

    app.post<WithOptions>('/import', { config: { slowBody: limits.ownImportUploadMs } }, async (request, reply) => {
      const context = await contextOf(request);
      if (/^multipart\//i.test(request.headers['content-type'] ?? '')) throw badUserInput(rawBodyRequired);
      await startImport(context, { ...request.query, body: request.raw, bytes: Number(request.headers['content-length']) });
      return reply.code(202).send(await describeLatest(context));
    });

    app.delete('/import', async (request) => {
      const context = await contextOf(request);
      await cancelImport(context);
      return describeLatest(context);
    });

    app.setErrorHandler((error: Error & { code?: string }, _, reply) => {
      const masked = services.maskError(error.code === 'FST_ERR_CTP_INVALID_MEDIA_TYPE' ? badUserInput(rawBodyRequired) : error);
      const code = masked.extensions?.['code'];
      return reply.code(code === 'NOT_CAUGHT_UP' ? 503 : httpStatusOf(code)).send({ error: { code, ...serverMessageOf(masked) } });
    });
  };
}

async function describeLatest(context: Context): Promise<object> {
  const latest = await getLatestImport(context);
  return { bytesMax: limits.ownImportBytesMax, import: latest ? describe(latest) : null };
}

function describe({ id, outcome, report, startedAt }: ImportRow): object {
  const failure = outcome === null || outcome === 'done' ? null : { code: outcome, ...failureMessages[outcome] };
  const state = failure ? 'failed' : (outcome ?? 'running');
  return { id, state, startedAt: new Date(startedAt).toISOString(), ...report, progress: outcome ? null : report.progress, failure };
}
