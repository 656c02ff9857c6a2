import { Parser } from 'htmlparser2';
import { limits } from '../../../../config/limits.ts';
import { sanitizeLine } from '../../../../text/control-characters.ts';
import { parseUrl } from '../../../../text/parse-url.ts';

export interface PageMetadata {
  readonly title: string;
  readonly description: string;
  readonly siteName: string;
  readonly imageUrl: URL | undefined;
  readonly imageAlt: string;
}

/** The parser's cost per tag grows with the number of open elements. */
const depthMax = 100;
const tagsMax = 10_000;

const segmenter = new Intl.Segmenter('und', { granularity: 'grapheme' });

/** Prefers Open Graph to Twitter cards, and those to plain HTML. Returns undefined for a page without a title. */
export function parseMetadata(html: string, pageUrl: URL): PageMetadata | undefined {
  const tags = collectTags(html);
  const first = (lengthMax: number, ...names: string[]): string =>
    names.map((name) => toLine(tags.get(name) ?? '', lengthMax)).find(Boolean) ?? '';
  const title = first(limits.previewTitleLengthMax, 'og:title', 'twitter:title', '<title>');
  if (title === '') return undefined;
  const image = ['og:image', 'og:image:secure_url', 'og:image:url', 'twitter:image', 'twitter:image:src']
    .map((name) => tags.get(name))
    .find((url) => url && url.length <= limits.previewUrlLengthMax);
  return {
    title,
    description: first(limits.previewDescriptionLengthMax, 'og:description', 'twitter:description', 'description'),
    siteName: first(limits.previewTitleLengthMax, 'og:site_name'),
    imageUrl: image ? parseUrl(image, pageUrl) : undefined,
    imageAlt: first(limits.previewDescriptionLengthMax, 'og:image:alt', 'twitter:image:alt'),
  };
}

/** Returns the first value of each `<meta>` name. The body is searched too, because pages that stream their HTML put them there. */
function collectTags(html: string): Map<string, string> {
  const tags = new Map<string, string>();
  const open: string[] = [];
  let [count, title] = [0, ''];
  const add = (name: string, value: string): void => {
    if (!tags.has(name) && value.trim() !== '') tags.set(name, value);
  };
  const parser: Parser = new Parser({
    onopentag(tag, { property, name, content = '' }) {
      if (open.push(tag) > depthMax || ++count > tagsMax) parser.pause();
      if (tag === 'meta') for (const key of [property, name]) if (key) add(key.toLowerCase(), content);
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
