import { cyrillicApostrophe } from './apostrophe.ts';
import { domain, inSpacedWord, link, mayHaveLink, scheme, withoutPunctuation, www } from './links.ts';
import { normalize } from './normalize.ts';
import { parseUrl } from './parse-url.ts';

export type TextPart =
  | { readonly type: 'text'; readonly text: string }
  | { readonly type: 'link'; readonly text: string; readonly href: string }
  /** `handle` is normalized. The account may not exist. */
  | { readonly type: 'mention'; readonly text: string; readonly handle: string }
  /** `tag` is in lower case and without "#". */
  | { readonly type: 'hashtag'; readonly text: string; readonly tag: string };

/** In UTF-16 code units. Longer text is not treated as a hashtag, because it might not fit in an index key. */
export const hashtagLengthMax = 100;

/** A hashtag ends where a link begins. */
const tagLetter = String.raw`(?:(?!${scheme})[\p{L}\p{M}\p{N}_])`;
/** The word-internal punctuation of Catalan, Hebrew, Tibetan and Japanese. */
export const tagPunctuation = String.raw`[\u00b7\u05be\u05f3\u05f4\u0f0b\u301c\u30a0\u30fb\uff5e]`;
/** Allowed between letters, as are soft hyphens and joiners. */
const tagJoiner = String.raw`(?:${tagPunctuation}|[\u00ad\u200c\u200d]|${cyrillicApostrophe})`;
const tag = `${tagLetter}(?:${tagJoiner}?${tagLetter})`;

/**
 * Includes the full-width characters of Japanese keyboards. The `i` flag is avoided, because with `u` it matches the Kelvin sign as a k.
 */
const handleLetter = String.raw`[A-Za-z0-9_\uff21-\uff3a\uff41-\uff5a\uff10-\uff19\uff3f]`;
/** A mention cannot touch these characters: "@José" does not mention "jos". Caseless scripts may touch one, as in "ל@ada" and "@adaさん". */
const nameLetter = String.raw`\p{Cased}\u0300-\u036f0-9_\uff10-\uff19\uff3f`;
/** Invisible characters from pasted text, which do not end a name. */
const invisible = String.raw`[\u00ad\u200c\u200d\u2060]`;
/** A name can have dots, and elsewhere hyphens, so "@ann.smith" is somebody other than "ann". */
const nameGoesOn = String.raw`[.\-\u2010\u2011\uff0d\uff0e]${invisible}?[\p{L}\p{N}_]`;

/** Matches `sign` unless it follows `before`. A preceding slash usually indicates a URL path, but "#rock/#pop" is still two hashtags. */
function signNotAfter(before: string, sign: string): string {
  return String.raw`${sign}(?:(?<!${before}${sign})|(?<=[#\uff03@\uff20]${tagLetter}{1,${hashtagLengthMax}}/${sign}))`;
}

const at = String.raw`[@\uff20]`;
const hash = String.raw`[#\uff03]`;
const patterns = [
  // Skips email addresses, including "a+@b.org", and accounts on other servers.
  String.raw`${at}(?<=[\p{L}\p{M}\p{N}_][$%&*+=^~-]{0,8}${at})${domain}`,
  String.raw`${signNotAfter(`[${nameLetter}/@\uff20]`, at)}(?<handle>${handleLetter}{1,30})(?!${invisible}?[${nameLetter}]|${at}|${nameGoesOn}|://)`,
  // "&#39;" is an HTML entity, not a hashtag.
  String.raw`${signNotAfter(`(?:${inSpacedWord}|[/&]|${hash})`, hash)}(?!\p{M}|${www})(?<tag>${tag}{0,${hashtagLengthMax - 1}})(?!${tagJoiner}?${tagLetter})`,
];
const withoutLinks = new RegExp(patterns.join('|'), 'gu');
// Links come first, so that mentions and hashtags inside a URL are ignored.
const withLinks = new RegExp([`(?<link>${link})`, ...patterns].join('|'), 'gu');

/** Splits a text into links, mentions, hashtags and plain text. */
export function textParts(text: string): TextPart[] {
  const parts: TextPart[] = [];
  let end = 0;
  const pattern = mayHaveLink.test(text) ? withLinks : withoutLinks;
  // `matchAll` would copy this long pattern for every text, which costs more than matching it.
  pattern.lastIndex = 0;
  for (let match = pattern.exec(text); match !== null; match = pattern.exec(text)) {
    const { 0: found, index, groups } = match;
    const part = toPart(found, groups!);
    if (!part) continue;
    if (index > end) parts.push({ type: 'text', text: text.slice(end, index) });
    parts.push(part);
    end = index + part.text.length;
  }
  if (end < text.length) parts.push({ type: 'text', text: text.slice(end) });
  return parts;
}

function toPart(found: string, { link: url, handle, tag: rawTag }: Readonly<Record<string, string | undefined>>): TextPart | undefined {
  if (handle !== undefined) return { type: 'mention', text: found, handle: handle.normalize('NFKC').toLowerCase() };
  if (rawTag !== undefined) {
    const normalized = normalizeTag(rawTag);
    return normalized === undefined ? undefined : { type: 'hashtag', text: found, tag: normalized };
  }
  if (url === undefined) return undefined;
  const text = withoutPunctuation(url);
  const href = /^[Hh]/.test(text) ? text : `https://${text}`;
  return parseUrl(href) ? { type: 'link', text, href } : undefined;
}

/** Windows types the wave dash as a full-width tilde. Normalizing would turn that into "~", which ends a hashtag. */
export const composeTag = (input: string): string => normalize(input.replaceAll('\uff5e', '\u301c'), 'NFKC');

/** Some code points are classified as letters but are invisible. */
const visibleLetter = /(?!\p{Default_Ignorable_Code_Point})\p{L}/u;

/**
 * Returns a hashtag's display form, or undefined if it has no visible letter or is too long. Normalizing can expand one character to 18.
 */
export function normalizeTag(input: string): string | undefined {
  // Normalizing joins at most four characters into one.
  if (input.length > 4 * hashtagLengthMax) return undefined;
  const normalized = composeTag(input).toLowerCase();
  return normalized.length <= hashtagLengthMax && visibleLetter.test(normalized) ? normalized : undefined;
}
