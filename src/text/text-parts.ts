import { cyrillicApostrophe } from './apostrophe.ts';
import { domain, link, mayHaveLink, unspaced, withoutPunctuation } from './links.ts';
import { parseUrl } from './parse-url.ts';

export type TextPart =
  | { readonly type: 'text'; readonly text: string }
  | { readonly type: 'link'; readonly text: string; readonly href: string }
  /** `handle`: as it is stored. Whether it names somebody is not known here. */
  | { readonly type: 'mention'; readonly text: string; readonly handle: string }
  /** `tag`: without its sign, in lower case. */
  | { readonly type: 'hashtag'; readonly text: string; readonly tag: string };

/** UTF-16 units of a hashtag. A longer one is no tag: it would not fit an index. */
export const hashtagLengthMax = 100;

const tagLetter = String.raw`[\p{L}\p{M}\p{N}_]`;
/** Between letters: joiners, soft hyphens, and the points of Catalan, Hebrew, Tibetan and Japanese. */
const tagPoint = String.raw`(?:[\u00ad\u00b7\u05f3\u05f4\u0f0b\u200c\u200d\u30a0\u30fb]|${cyrillicApostrophe})`;
const tag = `${tagLetter}(?:${tagPoint}?${tagLetter})`;

/** Letters of Japanese keyboards are wide. Not `i`: with `u`, that takes the Kelvin sign for a k. */
const handleLetter = String.raw`[A-Za-z0-9_\uff21-\uff3a\uff41-\uff5a\uff10-\uff19\uff3f]`;
/** Where these go on, it is another name: José is not "jos". Scripts without capitals may stand beside a name, as in "ל@ada" and "@adaさん". */
const nameLetter = String.raw`\p{Cased}\u0300-\u036f0-9_\uff10-\uff19\uff3f`;
/** Comes with copied text, and does not end a name. */
const unseen = String.raw`[\u00ad\u200c\u200d\u2060]`;

/** One of `sign`, and not behind `before`. Behind a slash stand parts of addresses, and in "#rock/#pop" another tag. */
function signNotBehind(before: string, sign: string): string {
  return String.raw`${sign}(?:(?<!${before}${sign})|(?<=[#\uff03@\uff20]${tagLetter}{1,${hashtagLengthMax}}/${sign}))`;
}

const at = String.raw`[@\uff20]`;
const hash = String.raw`[#\uff03]`;
const patterns = [
  // Addresses of e-mail, also "a+@b.org", and names on other servers.
  String.raw`${at}(?<=[\p{L}\p{M}\p{N}_][$%&*+=^~-]{0,8}${at})${domain}`,
  String.raw`${signNotBehind(`[${nameLetter}/@\uff20]`, at)}(?<handle>${handleLetter}{1,30})(?!${unseen}?[${nameLetter}]|${at}|(?:\.[\w-]+){2})`,
  // "&#39;" is a character of HTML, not a tag.
  String.raw`${signNotBehind(String.raw`(?![${unspaced}])[\p{L}\p{M}\p{N}_/&#\uff03]`, hash)}(?!\p{M})(?<tag>${tag}{0,${hashtagLengthMax - 1}})(?!${tagPoint}?${tagLetter})`,
];
const withoutLinks = new RegExp(patterns.join('|'), 'gu');
// Links come first, so that nothing inside of one is found.
const withLinks = new RegExp([`(?<link>${link})`, ...patterns].join('|'), 'gu');

/** Finds links, mentions and hashtags. All other text stays text. */
export function textParts(text: string): TextPart[] {
  const parts: TextPart[] = [];
  let end = 0;
  for (const { 0: found, index, groups } of text.matchAll(mayHaveLink.test(text) ? withLinks : withoutLinks)) {
    const part = partOf(found, groups!);
    if (!part) continue;
    if (index > end) parts.push({ type: 'text', text: text.slice(end, index) });
    parts.push(part);
    end = index + part.text.length;
  }
  if (end < text.length) parts.push({ type: 'text', text: text.slice(end) });
  return parts;
}

function partOf(
  found: string,
  { link: address, handle, tag: typedTag }: Readonly<Record<string, string | undefined>>,
): TextPart | undefined {
  if (handle !== undefined) return { type: 'mention', text: found, handle: handle.normalize('NFKC').toLowerCase() };
  if (typedTag !== undefined) {
    const known = tagOf(typedTag);
    return known === undefined ? undefined : { type: 'hashtag', text: found, tag: known };
  }
  if (address === undefined) return undefined;
  const text = withoutPunctuation(address);
  const href = /^[Hh]/.test(text) ? text : `https://${text}`;
  return parseUrl(href) ? { type: 'link', text, href } : undefined;
}

/** Some letters are seen by nobody. */
const seenLetter = /(?!\p{Default_Ignorable_Code_Point})\p{L}/u;

/** A hashtag as it is shown, or undefined for what is none: it has a letter. One character can become eighteen. */
export function tagOf(typed: string): string | undefined {
  // Normalizing takes quadratic time in a run of combining marks, and joins at most four characters into one.
  if (typed.length > 4 * hashtagLengthMax) return undefined;
  const shown = typed.normalize('NFKC').toLowerCase();
  return shown.length <= hashtagLengthMax && seenLetter.test(shown) ? shown : undefined;
}
