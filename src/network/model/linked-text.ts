import { textParts } from '../../text/text-parts.ts';
import type { TextPart } from '../../text/text-parts.ts';
import { html } from '../../platform/html.ts';
import type { Content } from '../../platform/html.ts';

/** What somebody wrote, with its links and line breaks. `root`: of the site, without a slash at its end. */
export function linkedText(text: string, root: string): Content {
  return textParts(text).map((part) =>
    part.type === 'text'
      ? part.text.split('\n').map((line, index) => [index > 0 && html`<br />`, line])
      : html`<a href="${hrefOf(part, root)}">${part.text}</a>`,
  );
}

export function hrefOf(part: Exclude<TextPart, { type: 'text' }>, root: string): string {
  if (part.type === 'link') return part.href;
  return part.type === 'mention' ? `${root}/@${part.handle}` : `${root}/tags/${encodeURIComponent(part.tag)}`;
}
