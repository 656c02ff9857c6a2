import type { FastifyInstance } from 'fastify';
import type { AboutSite } from '../../network/instance/about/about.ts';

const ground = '#fbf9f5';

/** What lets a phone install the site. Its addresses are relative, so they hold below a path of a proxy too. */
export function addManifestRoute(app: FastifyInstance, about: Pick<AboutSite, 'read'>): void {
  app.get('/manifest.webmanifest', async (_, reply) => {
    const { name, description, language } = await about.read();
    const manifest = {
      name,
      description,
      lang: language,
      start_url: './',
      scope: './',
      display: 'standalone',
      background_color: ground,
      theme_color: ground,
      icons: [
        { src: 'icon.svg', type: 'image/svg+xml', sizes: 'any' },
        ...[192, 512].map((size) => ({ src: `icon-${size}.png`, type: 'image/png', sizes: `${size}x${size}`, purpose: 'any maskable' })),
      ],
    };
    return reply.type('application/manifest+json').header('cache-control', 'no-cache').send(JSON.stringify(manifest));
  });
}
