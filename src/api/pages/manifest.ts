import type { FastifyInstance } from 'fastify';
import type { AboutSite } from '../../network/instance/about/about.ts';
import { findLogoUrl } from '../../network/instance/about/logo.ts';

const backgroundColor = '#fbf9f5';

/** Serves the web app manifest, which makes the site installable. Its URLs are relative, so they work behind a path prefix. */
export function addManifestRoute(app: FastifyInstance, about: Pick<AboutSite, 'read' | 'logoId'>): void {
  app.get('/manifest.webmanifest', async (_, reply) => {
    const { name, description, language } = await about.read();
    const logo = await findLogoUrl(about, '.');
    const manifest = {
      name,
      description,
      lang: language,
      start_url: './',
      scope: './',
      display: 'standalone',
      background_color: backgroundColor,
      theme_color: backgroundColor,
      icons: logo
        ? [{ src: logo, type: 'image/webp', sizes: '512x512' }]
        : [
            { src: 'icon.svg', type: 'image/svg+xml', sizes: 'any' },
            ...[192, 512].map((size) => ({
              src: `icon-${size}.png`,
              type: 'image/png',
              sizes: `${size}x${size}`,
              purpose: 'any maskable',
            })),
          ],
    };
    return reply.type('application/manifest+json').header('cache-control', 'no-cache').send(JSON.stringify(manifest));
  });
}
