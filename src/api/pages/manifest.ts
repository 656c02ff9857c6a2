import type { FastifyInstance } from 'fastify';
import { imageUrlsOf, type AboutSite } from '../../network/instance/about/about.ts';
import { paletteOf, themes } from '../../network/instance/about/accent.ts';

/** Serves the web app manifest, which makes the site installable. Its URLs are relative, so they work behind a path prefix. */
export function addManifestRoute(app: FastifyInstance, about: Pick<AboutSite, 'read' | 'appearance'>): void {
  app.get('/manifest.webmanifest', async (_, reply) => {
    const { name, description, language } = await about.read();
    const appearance = await about.appearance();
    const { iconUrl } = imageUrlsOf(appearance, '.');
    const manifest = {
      name,
      description,
      lang: language,
      start_url: './',
      scope: './',
      display: 'standalone',
      background_color: themes.light.background,
      theme_color: appearance.accentColor ? paletteOf(appearance.accentColor).light.accent : themes.light.background,
      icons: iconUrl
        ? [{ src: iconUrl, type: 'image/webp', sizes: '512x512' }]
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
