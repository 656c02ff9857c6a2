import type { FastifyInstance } from 'fastify';
import { isColor, paletteOf } from '../../network/instance/about/accent.ts';
import { html, type Content } from '../../platform/html.ts';

/**
 * Serves the variables that `web/base/tokens.css` prefers to its own accent. The content security policy forbids inline styles. The color is
 * in the URL, so browsers can cache the file, and the settings form can show a new color at once.
 */
export function addAccentRoute(app: FastifyInstance): void {
  app.get<{ Params: { color: string } }>('/accent/:color.css', (request, reply) => {
    const color = `#${request.params.color}`;
    if (!isColor(color)) return reply.callNotFound();
    const variables = Object.entries(paletteOf(color)).map(
      ([theme, { accent, onAccent, soft }]) =>
        `--${theme}-accent:${accent};--${theme}-on-accent:${onAccent};--${theme}-accent-soft:${soft}`,
    );
    return reply
      .type('text/css; charset=utf-8')
      .header('cache-control', 'public, max-age=604800')
      .send(`:root{${variables.join(';')}}`);
  });
}

/** In `<head>`, the link blocks rendering, so the default color never appears first. */
export function linkToAccent(color: string | null): Content {
  return color && html`<link rel="stylesheet" id="accent" href="./accent/${color.slice(1)}.css" />`;
}
