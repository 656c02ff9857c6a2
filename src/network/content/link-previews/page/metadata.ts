import { Parser } from 'htmlparser2';
import { limits } from '../../../../config/limits.ts';
import { sanitizeLine } from '../../../../text/control-characters.ts';
import { parseUrl } from '../../../../text/parse-url.ts';
import { parseRecord } from '../../../../platform/json.ts';

export interface PageMetadata {
  /** Empty if the page has none. */
  readonly title: string;
  readonly description: string;
  readonly siteName: string;
  readonly imageUrl: URL | undefined;
  readonly imageAlt: string;
}

/** The URLs are set only for a page without a title in Open Graph or a Twitter card. */
interface ParsedPage {
  readonly metadata: PageMetadata;
  /** Where a `<meta>` refresh leads. */
  readonly refreshUrl?: URL | undefined;
  readonly oembedUrl?: URL | undefined;
}

const imageTags = ['og:image', 'og:image:secure_url', 'og:image:url', 'twitter:image', 'twitter:image:src'];

/** The parser's cost per tag grows with the number of open elements. */
const depthMax = 100;
const tagsMax = 10_000;

const segmenter = new Intl.Segmenter('und', { granularity: 'grapheme' });

/** Prefers Open Graph to Twitter cards, and those to plain HTML. */
export function parsePage(html: string, pageUrl: URL): ParsedPage {
  const tags = collectTags(html);
  const first = (lengthMax: number, ...names: string[]): string =>
    names.map((name) => toLine(tags.get(name) ?? '', lengthMax)).find(Boolean) ?? '';
  const cardTitle = first(limits.previewTitleLengthMax, 'og:title', 'twitter:title');
  const metadata = {
    title: cardTitle || first(limits.previewTitleLengthMax, '<title>'),
    description: first(limits.previewDescriptionLengthMax, 'og:description', 'twitter:description', 'description'),
    siteName: first(limits.previewTitleLengthMax, 'og:site_name'),
    imageUrl: imageTags.map((name) => toUrl(tags.get(name), pageUrl)).find(Boolean),
    imageAlt: first(limits.previewDescriptionLengthMax, 'og:image:alt', 'twitter:image:alt'),
  };
  if (cardTitle) return { metadata };
  // Inside `<noscript>`, a real page sends browsers to a notice about JavaScript. A link shortener has no title but its target.
  const refresh = tags.get('<refresh>') ?? (/^(?:$|https?:)/.test(metadata.title) ? tags.get('<noscript refresh>') : undefined);
  return { metadata, refreshUrl: parseRefresh(refresh, pageUrl), oembedUrl: toUrl(tags.get('<oembed>'), pageUrl) };
}

/** Completes a page's metadata from its oEmbed description. The HTML in that description is never used. */
export function withOembed(page: PageMetadata, json: string, oembedUrl: URL): PageMetadata {
  const oembed = parseRecord(json) ?? {};
  const text = (name: string): string => (typeof oembed[name] === 'string' ? oembed[name] : '');
  return {
    ...page,
    title: toLine(text('title'), limits.previewTitleLengthMax) || page.title,
    siteName: page.siteName || toLine(text('provider_name'), limits.previewTitleLengthMax),
    imageUrl: page.imageUrl ?? toUrl(text('thumbnail_url') || (text('type') === 'photo' ? text('url') : ''), oembedUrl),
  };
}

/** A page that reloads itself, or waits for ten seconds or more, is meant to be read. */
function parseRefresh(content: string | undefined, pageUrl: URL): URL | undefined {
  const start = /^\s*\d(?:\.\d*)?[\s;,]+(?:url\s*=\s*)?(["']?)/i.exec(content ?? '');
  const target = start?.input.slice(start[0].length);
  const url = toUrl(start?.[1] ? target?.split(start[1], 1)[0] : target, pageUrl);
  return url?.href.split('#')[0] === pageUrl.href.split('#')[0] ? undefined : url;
}

const toUrl = (text: string | undefined, base: URL): URL | undefined =>
  text && text.length <= limits.previewUrlLengthMax ? parseUrl(text, base) : undefined;

/** Returns the first value of each `<meta>` name. The body is searched too, because pages that stream their HTML put them there. */
function collectTags(html: string): Map<string, string> {
  const tags = new Map<string, string>();
  const open: string[] = [];
  let [count, title] = [0, ''];
  const add = (name: string, value: string): void => {
    if (!tags.has(name) && value.trim() !== '') tags.set(name, value);
  };
  const parser: Parser = new Parser({
    onopentag(tag, { property, name, content = '', 'http-equiv': header, type, href = '' }) {
      if (open.push(tag) > depthMax || ++count > tagsMax) parser.pause();
      if (tag === 'meta') for (const key of [property, name]) if (key) add(key.toLowerCase(), content);
      if (tag === 'meta' && header?.toLowerCase() === 'refresh')
        add(open.includes('noscript') ? '<noscript refresh>' : '<refresh>', content);
      if (tag === 'link' && type?.toLowerCase() === 'application/json+oembed') add('<oembed>', href);
    },
    ontext(text) {
      if (open.at(-1) === 'title' && !open.includes('svg')) title += text;
    },
    onclosetag() {
      if (open.pop() === 'title') add('<title>', title);
    },
  });
  parser.write(html);
  return tags;
}

function toLine(text: string, lengthMax: number): string {
  const line = sanitizeLine(text).replaceAll(/\s+/g, ' ').trim();
  if (line.length <= lengthMax) return line;
  const { index } = segmenter.segment(line.slice(0, lengthMax + 1)).containing(lengthMax - 1)!;
  return `${line.slice(0, index).trimEnd()}…`;
}
