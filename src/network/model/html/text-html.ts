import { textParts, type TextPart } from '../../../text/text-parts.ts';
import { html } from '../../../platform/html.ts';
import { hrefOf } from './linked-text.ts';
import { addressOfHandle } from '../../../text/addresses.ts';
import type { UserRow } from '../rows/user-row.ts';
import { shownParts } from './mentions.ts';
import type { MentionedPart, ResolvedName } from '../values/resolved-names.ts';

/** The number of characters of a URL that apps display. */
const linkShownMax = 30;

const escape = (text: string) => (/[&<>"']/.test(text) ? html`${text}`.markup : text);

/** The users whom a text may link to. */
export interface Mentions {
  readonly users: readonly UserRow[];
  readonly resolvedNames?: readonly ResolvedName[] | undefined;
  /** Replaces a local user's handle and profile URL. */
  readonly linkTo?: (user: UserRow) => { readonly name: string; readonly url: string };
}

export const noMentions: Mentions = { users: [] };

/**
 * Converts plain text to HTML, with the classes that apps use to find mentions, hashtags and links. Without `mentions`, every name links to
 * whoever has it when the link is opened.
 */
export function textToHtml(text: string, root: string, mentions?: Mentions): string {
  if (text === '') return '';
  const split: MentionedPart[] = mentions ? shownParts(text.trim(), mentions.users, mentions.resolvedNames) : textParts(text.trim());
  const parts = split.map((part) => {
    if (part.type !== 'mention') return part.type === 'text' ? escape(part.text) : renderAnchor(part, root);
    const link = part.user && !part.user.remote ? mentions?.linkTo?.(part.user) : undefined;
    return link ? renderAnchor({ ...part, handle: link.name }, root, link.url) : renderAnchor(part, root, part.user?.remote?.url);
  });
  return `<p>${parts.join('').replaceAll(/\r?\n((?:\r?\n)*)/g, (_, more) => (more ? '</p><p>' : '<br />'))}</p>`;
}

/** Like `textToHtml`, for a single line without a paragraph around it. */
export function lineToHtml(line: string, root: string, mentions?: Mentions): string {
  return textToHtml(line, root, mentions).slice('<p>'.length, -'</p>'.length);
}

/** A fallback link for apps without quote support. Other apps hide it by its class. */
export function renderQuoteLink(url: string): string {
  return `<p class="quote-inline">RE: ${renderAnchor({ type: 'link', text: url, href: url }, '')}</p>`;
}

function renderAnchor(part: Exclude<TextPart, { type: 'text' }>, root: string, url = hrefOf(part, root)): string {
  const href = escape(url);
  if (part.type === 'mention')
    return `<span class="h-card" translate="no"><a href="${href}" class="u-url mention">@<span>${addressOfHandle(part.handle)}</span></a></span>`;
  if (part.type === 'hashtag') return `<a href="${href}" class="mention hashtag" rel="tag">#<span>${escape(part.text.slice(1))}</span></a>`;
  const [scheme = ''] = /^https?:\/\/(?:www\.)?/i.exec(part.text) ?? [];
  const characters = Array.from(part.text.slice(scheme.length));
  const [shown, rest] = [characters.slice(0, linkShownMax).join(''), characters.slice(linkShownMax).join('')];
  const spans = span('invisible', scheme) + span(rest ? 'ellipsis' : '', shown) + span('invisible', rest);
  return `<a href="${href}" target="_blank" rel="nofollow noopener" translate="no">${spans}</a>`;
}

const span = (name: string, text: string) => `<span class="${name}">${escape(text)}</span>`;
