import { directionOf } from '../../../i18n/text.ts';
import { html, type Content } from '../../../platform/html.ts';
import type { ExportedFile, ExportSource } from './exporter.ts';

/** Renders an HTML page that works offline and without scripts. */
export function renderPage({ language, user, siteName }: ExportSource, title: string, body: Content): string {
  return html`<!doctype html>
    <html lang="${language}" dir="${directionOf(language)}">
      <head>
        <meta charset="utf-8" />
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <title>${title} · ${siteName}</title>
        <link rel="stylesheet" href="style.css" />
      </head>
      <body>
        <nav>
          <a href="index.html"><bdi>@${user.handle}</bdi></a> · <bdi>${siteName}</bdi>
        </nav>
        <main>
          <h1><bdi>${title}</bdi></h1>
          ${body}
        </main>
      </body>
    </html>`.markup;
}

/**
 * Renders one page per batch (`posts.html`, `posts-2.html` and so on), so that no page is too large for a browser. An empty list has no
 * pages.
 */
export async function* renderPages<Row>(
  source: ExportSource,
  baseName: string,
  title: string,
  batches: AsyncIterator<Row[]>,
  renderRow: (row: Row) => Content,
): AsyncGenerator<ExportedFile> {
  let batch = await batches.next();
  for (let number = 1; !batch.done; number++) {
    const entries = batch.value.map((row) => html`<article>${renderRow(row)}</article>`);
    batch = await batches.next();
    const content = renderPage(source, title, [
      entries,
      !batch.done && html`<p><a href="${baseName}-${number + 1}.html">${source.t('common.olderEntries')}</a></p>`,
    ]);
    yield number === 1 ? { name: `${baseName}.html`, title, content } : { name: `${baseName}-${number}.html`, content };
  }
}

export const style: ExportedFile = {
  name: 'style.css',
  content: `:root { color-scheme: light dark; background: light-dark(#fbf9f5, #0e161a); color: light-dark(#17252b, #e8eef0); }
body { max-width: 38rem; margin: auto; padding: 1.5rem 1rem; font: 1rem/1.5 system-ui, sans-serif; overflow-wrap: anywhere; }
a { color: light-dark(#0b666b, #7fd1cb); }
p, li { margin: 0.5rem 0; }
article { padding: 0.75rem 0; border-top: 1px solid #8884; }
img, video { display: block; max-width: 100%; height: auto; margin: 0.5rem 0; border-radius: 0.875rem; }
.face img { width: 6rem; border-radius: 36%; }
`,
};

export const createDateFormat = ({ language }: ExportSource) =>
  new Intl.DateTimeFormat(language, { dateStyle: 'medium', timeStyle: 'long', timeZone: 'UTC' });
