import { html } from '../../../platform/html.ts';
import { linkedText, renderProfileFields } from '../../model/html/linked-text.ts';
import { renderPage } from '../../model/export/pages.ts';
import type { ExportedFile, ExportSource } from '../../model/export/exporter.ts';
import { renderImage } from '../../model/export/images.ts';

/** These pages are listed first, and all others after them. */
const mainPages = ['posts', 'reposts', 'likes', 'bookmarks', 'messages', 'following', 'followers'].map((stem) => `${stem}.html`);

/** `titles` maps file names to titles. */
export function indexPage(source: ExportSource, titles: ReadonlyMap<string, string>): ExportedFile {
  const { user, publicUrl, t } = source;
  const names = new Set([...mainPages.filter((name) => titles.has(name)), ...titles.keys()]);
  const body = html`${renderImage(source, user.header)}
    <div class="face">${renderImage(source, user.avatar)}</div>
    <p dir="auto">${linkedText(user.bio, publicUrl)}</p>
    ${renderProfileFields(user, publicUrl)}
    <ul>
      ${[...names].map((name) => html`<li><a href="${name}">${titles.get(name)}</a></li>`)}
    </ul>
    <p>${t('export.filesHint')}</p>`;
  return { name: 'index.html', content: renderPage(source, user.name, body) };
}
