import { finished } from 'node:stream';
import type { FastifyPluginAsync } from 'fastify';
import { apiError, statusOf } from '../../gateway/errors.ts';
import { publicUrlOf } from '../../gateway/http/client-info.ts';
import { findSession } from '../../gateway/sessions/sessions-postgres.ts';
import { createSlots } from '../../gateway/siblings.ts';
import { limits } from '../../config/limits.ts';
import { MediaStoreUnavailable } from '../../media/store/media-store.ts';
import { languageOfTag } from '../../i18n/text.ts';
import { waitForLogTail } from '../../network/model/read-your-writes.ts';
import type { NetworkServices } from '../../network/model/context.ts';
import { findOwner } from '../../network/reporting/export/owner.ts';

/** `GET /export`, with a token: the viewer's data as a ZIP. `?language=de` says the language of its pages. */
export function exportRoutes(services: NetworkServices): FastifyPluginAsync {
  const { sessions, database, logId, maskError } = services;
  const running = createSlots('exports', { all: limits.exportsAtOnceMax, each: 1 }, services.siblings);
  return async (app) => {
    app.get<{ Querystring: { language?: string | string[] } }>(
      '/export',
      { exposeHeadRoute: false },
      async ({ raw, headers, query }, reply) => {
        const session = await findSession(sessions, headers.authorization);
        if (session === null) throw apiError('UNAUTHENTICATED');
        if ((await running.take(session.userId)) !== 'taken')
          throw apiError('RATE_LIMITED', 'Another export is under way. Try again when it is done.');
        finished(reply.raw, () => void running.free(session.userId));

        await waitForLogTail(services);
        const [user, about, { archiveOf }] = await Promise.all([
          findOwner(database, session.userId),
          services.about.read(),
          import('../../network/reporting/export/archive.ts'),
        ]);
        if (user === undefined) throw apiError('UNAUTHENTICATED');
        const language = languageOfTag(String(query.language)) ?? about.language;
        const publicUrl = publicUrlOf(raw, services.publicUrl);
        const archive = archiveOf({
          user,
          database,
          logId,
          store: services.pictures.storage?.store,
          publicUrl,
          siteName: about.name,
          language,
        });
        // Once the answer has begun, the client only sees it break off.
        archive.once('error', (error) => services.logger.warn({ err: error }, 'an export broke off'));
        return reply
          .headers({ 'content-disposition': `attachment; filename="${user.handle}.zip"`, 'cache-control': 'no-store' })
          .type('application/zip')
          .send(archive);
      },
    );

    app.setErrorHandler((error: Error, _, reply) => {
      const told = error instanceof MediaStoreUnavailable ? apiError('OVERLOADED', 'The export broke off. Try again.') : error;
      const { message, extensions } = maskError(told);
      const code = extensions?.['code'];
      reply.removeHeader('content-disposition').type('application/json');
      return reply.code(code === 'NOT_CAUGHT_UP' ? 503 : statusOf(code)).send({ error: { code, message } });
    });
  };
}
