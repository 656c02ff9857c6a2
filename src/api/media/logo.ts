import type { FastifyInstance } from 'fastify';
import { MediaError } from '../../media/image.ts';
import { createFileServer } from '../../media/serve.ts';
import { findLogoUrl } from '../../network/instance/about/logo.ts';
import type { NetworkServices } from '../../network/model/context.ts';
import { isImageId } from '../../network/model/image.ts';
import { logoSetting } from '../../network/instance/about/settings.ts';

/** The logo has its own routes, because it is public even if all other images are not. */
export function addLogoRoutes(app: FastifyInstance, { about, images, settings }: NetworkServices): void {
  const serve = createFileServer(() => images.requireStorage().store);

  // A permanent URL for push notifications.
  app.get('/logo', async (_, reply) => reply.redirect((await findLogoUrl(about, '.')) ?? './icon-192.png'));

  app.get<{ Params: { id: string } }>('/logo/:id', async ({ params: { id }, raw }, reply) => {
    // Another gateway may have changed the logo a moment ago.
    const isLogo = isImageId(id) && (id === settings.current(logoSetting) || id === (await settings.refresh(logoSetting)).value);
    if (!isLogo) throw new MediaError('media-not-found');
    // Both variants have the full size, and this one is always WebP.
    const { status, headers, body } = await serve(`${id}.small`, raw, 'public');
    return reply.code(status).headers(headers).send(body);
  });
}
