import { fold } from '../../../text/fold.ts';
import { unspaced } from '../../../text/links.ts';
import type { Keyword } from './filter.ts';

// Posts and muted words are normalized to the same form, a "pattern": a list of tokens with a space on both sides of each. Whole-word
// matching is then a substring search, both here and in SQL.
//
// A token is a word, a symbol, or one character of a script that is written without spaces. So "art" does not match "party", and "#art",
// "C++" and emoji match literally.

const letter = String.raw`[[\p{L}\p{M}\p{N}_]--[${unspaced}]]`;
/** Other apostrophes separate words, as in "Ada's" and "l'homme". But "don't" and "won't" do not contain "don" and "won". */
const word = `${letter}+(?:(?<=n)'t(?!${letter}))?`;
/** Flags such as Scotland's are a black flag followed by invisible tags. */
const regionFlag = String.raw`🏴[\u{e0020}-\u{e007f}]+`;
const flag = String.raw`\p{Regional_Indicator}{2}|${regionFlag}|🏳[🌈⚧]|🏴☠`;
const symbol = String.raw`[^\s\p{Pd}\p{Cc}]`;
const token = new RegExp(`${word}|${flag}|${symbol}`, 'gv');
/** Invisible characters are removed, because inserting one into a word would evade every filter for it. */
const invisible = new RegExp(String.raw`(${regionFlag})|\p{Default_Ignorable_Code_Point}`, 'gu');
const apostrophe = /[`\u00b4\u2018\u2019]/gu;

const tokenize = (text: string, tokens: RegExp): string => ` ${(text.match(tokens) ?? []).join(' ')} `;

export function toPattern(text: string): string {
  return tokenize(fold(text.replace(invisible, '$1').replace(apostrophe, "'")), token);
}

/** Without its outer spaces, a pattern also matches inside longer words. */
export function keywordPattern({ keyword, wholeWord }: Pick<Keyword, 'keyword' | 'wholeWord'>): string {
  return wholeWord ? toPattern(keyword) : toPattern(keyword).trim();
}

const simpleToken = new RegExp(String.raw`${letter}+|(?!\p{Default_Ignorable_Code_Point})${symbol}`, 'gv');

/** The pattern with flags and contractions split up. The ids that apps have stored for muted words are hashes of it, so it must not change. */
export const toStablePattern = (text: string): string => tokenize(toPattern(text), simpleToken);

/** The user-visible text of a post. */
export interface PostText {
  readonly text: string;
  readonly contentWarning?: string | null;
  readonly poll?: { readonly options: readonly string[] } | undefined;
  readonly media?: readonly { readonly description?: string }[];
}

/** The parts end up separated by two spaces, so a phrase cannot match across them. */
export function postPattern({ text, contentWarning, media = [], poll }: PostText): string {
  return [text, contentWarning, ...(poll?.options ?? []), ...media.map(({ description }) => description)]
    .map((part) => (part ? toPattern(part) : ''))
    .join('');
}
