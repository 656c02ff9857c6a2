import type { FastifyInstance } from 'fastify';
import { MediaError } from '../../media/image.ts';
import { createFileServer } from '../../media/serve.ts';
import { imageUrlsOf } from '../../network/instance/about/about.ts';
import type { NetworkServices } from '../../network/model/context.ts';
import { isImageId } from '../../network/model/values/image.ts';
import { coverSetting, logoSetting } from '../../network/instance/about/settings.ts';

const routes = [
  ['/logo/:id', logoSetting, 'small'],
  ['/logo/:id/original', logoSetting, 'original'],
  ['/cover/:id', coverSetting, 'original'],
] as const;

/** The logo and the cover picture have their own routes, because they are public even if all other images are not. */
export function addSiteImageRoutes(app: FastifyInstance, { about, images, settings }: NetworkServices): void {
  const serve = createFileServer(() => images.requireStorage().store, images.checkServed);

  // A permanent URL for push notifications.
  app.get('/logo', async (_, reply) => reply.redirect(imageUrlsOf(await about.appearance(), '.').iconUrl ?? './icon-192.png'));

  for (const [path, setting, variant] of routes)
    app.get<{ Params: { id: string } }>(path, async ({ params: { id }, raw }, reply) => {
      // Another gateway may have changed the image a moment ago.
      const isCurrent = isImageId(id) && (id === settings.current(setting) || id === (await settings.refresh(setting)).value);
      if (!isCurrent) throw new MediaError('media-not-found');
      const { status, headers, body } = await serve(`${id}.${variant}`, raw, 'public');
      return reply.code(status).headers(headers).send(body);
    });
}
