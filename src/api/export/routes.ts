import { finished } from 'node:stream';
import type { FastifyPluginAsync } from 'fastify';
import { apiError, httpStatusOf, serverMessageOf } from '../../gateway/errors.ts';
import { MediaStoreUnavailable } from '../../media/store/media-store.ts';
import { languageOfTag } from '../../i18n/text.ts';
import type { NetworkServices } from '../../network/model/context.ts';
import { createNetworkContext } from '../context.ts';
import type { IncomingMessage } from 'node:http';
import type { ClientInfo } from '../../gateway/context.ts';
import { serverMessage } from '../../i18n/server-message.ts';
import { features } from '../../network/registry.ts';
import { createOwnExport } from '../../network/integration/export/service.ts';
import { findCredentials } from '../../gateway/sessions/credentials.ts';

/** `GET /export` returns the authenticated user's data as a ZIP. `?language=de` sets the language of its HTML pages. */
export function exportRoutes(services: NetworkServices, clientInfoOf: (request: IncomingMessage) => ClientInfo): FastifyPluginAsync {
  const { maskError } = services;
  const exportOwnAccount = createOwnExport(services, features);
  return async (app) => {
    app.get<{ Querystring: { language?: string | string[] } }>(
      '/export',
      { exposeHeadRoute: false },
      async ({ raw, headers, query }, reply) => {
        const { session, hasServerKey } = await findCredentials(services, headers);
        const context = createNetworkContext(services, session, clientInfoOf(raw), hasServerKey);
        const ended = new Promise((resolve) => finished(reply.raw, resolve));
        const { fileName, open } = await exportOwnAccount(context, { language: languageOfTag(String(query.language)), ended });
        const archive = open();
        // Once the response has started, the client sees only an aborted download, so log the cause.
        archive.once('error', (error) => services.logger.warn({ err: error }, 'account export failed'));
        return reply
          .headers({ 'content-disposition': `attachment; filename="${fileName}"`, 'cache-control': 'no-store' })
          .type('application/zip')
          .send(archive);
      },
    );

    app.setErrorHandler((error: Error, _, reply) => {
      const cause = error instanceof MediaStoreUnavailable ? apiError('OVERLOADED', serverMessage('error.exportInterrupted')) : error;
      const masked = maskError(cause);
      const code = masked.extensions?.['code'];
      reply.removeHeader('content-disposition').type('application/json');
      return reply.code(code === 'NOT_CAUGHT_UP' ? 503 : httpStatusOf(code)).send({ error: { code, ...serverMessageOf(masked) } });
    });
  };
}
