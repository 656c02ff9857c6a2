import { Parser } from 'htmlparser2';
import { parseUrl } from '../../text/parse-url.ts';

const paragraphTags = /^(?:p|blockquote|pre|ul|ol|dl|table|hr|h[1-6])$/;
const lineTags = /^(?:li|div|tr|dt|dd|summary)$/;
const hiddenTags = /^(?:script|style|template)$/;
/** Deeper lists and quotations are not indented further, so that the text cannot grow quadratically. */
const indentMax = 4;
/** The parser's cost per tag grows with the number of open elements, so the text ends at this depth. */
const depthMax = 500;

export interface HtmlOptions {
  /** A mention that Mastodon shows as `@ada` becomes `@ada@example.org`. */
  readonly qualifyMentions?: boolean;
  /** Returns the text for a link whose label starts with "@", or undefined for the default. */
  readonly rewriteMention?: (label: string, url: URL) => string | undefined;
}

/**
 * Converts the HTML of a post to plain text. Blocks are separated by line breaks, lists and quotations are marked, and named links keep their URL.
 */
export function htmlToText(html: string, options: HtmlOptions = {}): string {
  const parts: string[] = [];
  /** The next number of each open list, or undefined for bullets. */
  const lists: { next: number | undefined }[] = [];
  let link: { readonly from: number; readonly attributes: Record<string, string> } | undefined;
  let [quoteDepth, hiddenDepth, pendingBreaks] = [0, 0, 0];
  let pendingMarker = '';

  function startLine(): void {
    if (pendingBreaks > 0) parts.push('\n'.repeat(pendingBreaks) + '> '.repeat(Math.min(quoteDepth, indentMax)) + pendingMarker);
    [pendingBreaks, pendingMarker] = [0, ''];
  }
  function separate(tag: string): void {
    if (paragraphTags.test(tag)) pendingBreaks = Math.max(pendingBreaks, lists.length > 0 ? 1 : 2);
    else if (lineTags.test(tag)) pendingBreaks = Math.max(pendingBreaks, 1);
  }

  let depth = 0;
  const parser: Parser = new Parser({
    onopentag(tag, attributes) {
      if (++depth > depthMax) parser.pause();
      separate(tag);
      if (tag === 'br') pendingBreaks++;
      else if (tag === 'blockquote') quoteDepth++;
      else if (hiddenTags.test(tag)) hiddenDepth++;
      else if (tag === 'ul' || tag === 'ol') lists.push({ next: tag === 'ol' ? Number(attributes['start']) || 1 : undefined });
      else if ((tag === 'td' || tag === 'th') && pendingBreaks === 0) parts.push(' | ');
      else if (tag === 'li') {
        const list = lists.at(-1);
        pendingMarker = '  '.repeat(Math.min(lists.length, indentMax)).slice(2) + (list?.next === undefined ? '- ' : `${list.next++}. `);
      } else if (tag === 'a') {
        startLine();
        link = { from: parts.length, attributes };
      }
    },
    ontext(text) {
      const isSourceIndentation = pendingBreaks > 0 && text.includes('\n') && text.trim() === '';
      if (hiddenDepth > 0 || isSourceIndentation) return;
      startLine();
      parts.push(text);
    },
    onclosetag(tag) {
      depth--;
      if (tag === 'blockquote') quoteDepth--;
      else if (hiddenTags.test(tag)) hiddenDepth--;
      else if (tag === 'ul' || tag === 'ol') lists.pop();
      else if (tag === 'a' && link) {
        parts.push(linkToText(parts.splice(link.from).join(''), link.attributes, options));
        link = undefined;
      }
      separate(tag);
    },
  });
  parser.end(html);
  return parts.join('').trim();
}

function linkToText(
  label: string,
  { href = '', class: classes = '' }: Record<string, string>,
  { qualifyMentions, rewriteMention }: HtmlOptions,
): string {
  const url = /^https?:/i.test(href) ? parseUrl(href) : undefined;
  if (!url) return label;
  const mention = label.startsWith('@') && rewriteMention?.(label, url);
  if (mention) return mention;
  if (qualifyMentions && /\bmention\b/.test(classes) && /^@[^\s@]+$/.test(label)) return `${label}@${url.host}`;
  if (/^[@#\uff20\uff03]\S+$/.test(label) || label === href) return label;
  if (label.startsWith('www.') && href.endsWith(`//${label}`)) return label;
  // Some servers shorten the URL that they display.
  const shown = withoutScheme(label).replace(/(?:…|\.{3})$/, '');
  const isUrl = label === '' || (shown.includes('.') && withoutScheme(href).startsWith(shown)) || parseUrl(label)?.href === url.href;
  return isUrl ? href : `${label} (${href})`;
}

const withoutScheme = (url: string): string => url.replace(/^(?:https?:\/\/)?(?:www\.)?/i, '');
