// Where an address begins and ends inside of a text. Lists of domains are no part of it: an address begins with `https://`, `http://` or `www.`.

/**
 * Scripts without spaces between words, and Hangul, whose words end in particles. There a sentence goes on right behind a name or an address. For a
 * class of characters.
 */
export const unspaced = String.raw`\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\u3099\u309a\u30fc\p{Script=Hangul}\p{Script=Thai}\p{Script=Lao}\p{Script=Khmer}\p{Script=Myanmar}`;

const letter = String.raw`[\p{L}\p{M}\p{N}_]`;
const spacedLetter = String.raw`(?:(?![${unspaced}])${letter})`;
// The domain name system has a limit for each part of a name. With one, a hostile text takes no time that grows with its square.
const labels = String.raw`(?:[\p{L}\p{M}\p{N}_-]{1,63}\.){1,9}`;
const lastLabel = `${spacedLetter}(?:-*${spacedLetter}){0,62}`;

/** The name of a server, with a dot in it. */
export const domain = `${labels}${lastLabel}`;
// What stands before an @ is a name to log in with. Such an address leads elsewhere than it reads, and is no link.
const host = String.raw`(?:${domain}|${labels}[${unspaced}]{1,63}|${lastLabel}|\[[\da-fA-F:.]+\])(?!\.?-*${spacedLetter}|(?::[^\s/?#@]*)?@)(?::\d{1,5})?`;

const inPath = String.raw`[!#$%&'*+,./:;=?@|~\u00b7\u2013-]|[\u200c\u200d]?${spacedLetter}`;
const inBrackets = String.raw`\((?:${inPath}|\((?:${inPath})*\))*\)|\[(?:${inPath})*\]`;
/** Browsers copy letters of other scripts as `%E6%9D…`. They may also stand as they read where no address ends. */
const value = String.raw`(?<=[=#]|/wiki/)${letter}+(?:\u30fb${letter}+)*(?:\(${letter}+\))?`;
const path = `(?:${inPath}|${inBrackets}|${value})*`;

const scheme = '[Hh][Tt][Tt][Pp][Ss]?://';
const www = String.raw`[Ww][Ww][Ww]\.(?=${letter})`;
/** An address, perhaps with punctuation behind it: see `withoutPunctuation`. No flag `i`: with `u`, that takes a long s for an s. */
export const link = String.raw`(?:${scheme}|${www}(?<!(?![${unspaced}])[\p{L}\p{M}\p{N}_.@-]....))${host}(?:[/?#]${path})?`;

/** Few texts have links, and to look for whole ones takes longest. */
export const mayHaveLink = /:\/\/|www\./i;

const punctuation = ".,;:!?'*|";

/** The end of a sentence is no part of an address. */
export function withoutPunctuation(address: string): string {
  let { length } = address;
  while (punctuation.includes(address[length - 1]!)) length -= 1;
  return address.slice(0, length);
}
