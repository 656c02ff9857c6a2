// Patterns that find URLs in text. A URL must start with `https://`, `http://` or `www.`, so no list of top-level domains is needed.

/**
 * The contents of a character class for scripts without spaces between words, plus Hangul, which attaches particles to words. In these
 * scripts, a sentence can continue directly after a handle or a URL.
 */
export const unspaced = String.raw`\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\u3099\u309a\u30fc\p{Script=Hangul}\p{Script=Thai}\p{Script=Lao}\p{Script=Khmer}\p{Script=Myanmar}`;

const letter = String.raw`[\p{L}\p{M}\p{N}_]`;
const spacedLetter = String.raw`(?:(?![${unspaced}])${letter})`;
// DNS limits a label to 63 characters. The bounds also prevent quadratic backtracking on hostile input.
const labels = String.raw`(?:[\p{L}\p{M}\p{N}_-]{1,63}\.){1,9}`;
const lastLabel = `${spacedLetter}(?:-*${spacedLetter}){0,62}`;

/** A host name with at least one dot. */
export const domain = `${labels}${lastLabel}`;
// A URL with credentials before an @ is not linked, because it leads to a different host than it appears to.
const host = String.raw`(?:${domain}|${labels}[${unspaced}]{1,63}|${lastLabel}|\[[\da-fA-F:.]+\])(?!\.?-*${spacedLetter}|(?::[^\s/?#@]*)?@)(?::\d{1,5})?`;

const inPath = String.raw`[!#$%&'*+,./:;=?@|~\u00b7\u2013-]|[\^\u200c\u200d\u2019]?${spacedLetter}`;
const inBrackets = String.raw`\((?:${inPath}|\((?:${inPath})*\))*\)|\[(?:${inPath})*\]|\{(?:${inPath})*\}`;
/** Browsers copy unspaced scripts percent-encoded, as in `%E6%9D…`. They are accepted unencoded only where a URL is unlikely to end. */
const value = String.raw`(?<=[=#]|/wiki/)${letter}+(?:\u30fb${letter}+)*(?:\(${letter}+\))?`;
/** A further segment, a file extension or a parameter shows that the URL goes on. */
const segment = String.raw`[${unspaced}]{1,63}(?=/|\.[a-z]{2,5}\b|[?&]\w{1,63}=)`;
const path = `(?:${inPath}|${inBrackets}|${value}|${segment})*`;

export const scheme = '[Hh][Tt][Tt][Pp][Ss]?://';
export const www = String.raw`[Ww][Ww][Ww]\.(?=${letter})`;

/** A character that makes what follows a part of the same word. Many emoji end in a variation selector or a keycap, which are marks too. */
export const inSpacedWord = String.raw`(?![${unspaced}\p{Variation_Selector}\p{Me}])${letter}`;
/**
 * Matches a URL, possibly with trailing punctuation: see `withoutPunctuation`. Do not add the `i` flag: with `u`, it matches a long s (ſ)
 * as an s.
 */
export const link = String.raw`(?:${scheme}|${www}(?<!(?:${inSpacedWord}|[.-]|${letter}@)....))${host}(?:[/?#]${path})?`;

/** A cheap precheck. Few texts contain links, and the full pattern is slow. */
export const mayHaveLink = /:\/\/|www\./i;

const punctuation = ".,;:!?'*|";

/** Removes trailing punctuation, which belongs to the sentence and not to the URL. */
export function withoutPunctuation(url: string): string {
  let { length } = url;
  while (punctuation.includes(url[length - 1]!)) length -= 1;
  return url.slice(0, length);
}
