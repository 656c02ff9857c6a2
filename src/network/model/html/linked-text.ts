import { textParts, type TextPart } from '../../../text/text-parts.ts';
import { html, type Content } from '../../../platform/html.ts';
import type { UserRow } from '../rows/user-row.ts';

/** Renders user-written text as HTML with links and line breaks. `siteUrl` has no trailing slash. */
export function linkedText(text: string, siteUrl: string): Content {
  return linkedParts(textParts(text), siteUrl);
}

/** Like `linkedText`, for a caller that knows which names are mentions. */
export function linkedParts(parts: readonly TextPart[], siteUrl: string): Content {
  return parts.map((part) =>
    part.type === 'text'
      ? part.text.split('\n').map((line, index) => [index > 0 && html`<br />`, line])
      : html`<a href="${hrefOf(part, siteUrl)}">${part.text}</a>`,
  );
}

export function renderProfileFields({ fields = [] }: UserRow, siteUrl: string): Content {
  const rows = fields.map(
    ({ name, value }) =>
      html`<dt dir="auto">${name}</dt>
        <dd dir="auto">${linkedText(value, siteUrl)}</dd>`,
  );
  return rows.length > 0 && html`<dl>${rows}</dl>`;
}

export function hrefOf(part: Exclude<TextPart, { type: 'text' }>, siteUrl: string): string {
  if (part.type === 'link') return part.href;
  return part.type === 'mention' ? `${siteUrl}/@${part.handle}` : `${siteUrl}/tags/${encodeURIComponent(part.tag)}`;
}
