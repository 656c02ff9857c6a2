import { fold } from '../../../text/fold.ts';
import { unspaced } from '../../../text/links.ts';
import type { Keyword } from './filter.ts';

// A text and a muted word are spelled the same way: their pieces, each between spaces. Then "has the word" is "has these characters", here and in SQL.
// A piece is a word, a character of a script without spaces, or a sign. So "art" is not in "party", and "#art", "C++" and an emoji mean themselves.

const letter = String.raw`[[\p{L}\p{M}\p{N}_]--[${unspaced}]]`;
/** Other apostrophes separate words, as in "Ada's" and "l'homme". But "don't" and "won't" do not contain "don" and "won". */
const word = `${letter}+(?:(?<=n)'t(?!${letter}))?`;
/** Flags such as Scotland's are a black flag followed by invisible tags. */
const regionFlag = String.raw`🏴[\u{e0020}-\u{e007f}]+`;
const flag = String.raw`\p{Regional_Indicator}{2}|${regionFlag}|🏳[🌈⚧]|🏴☠`;
const sign = String.raw`[^\s\p{Pd}\p{Cc}]`;
const piece = new RegExp(`${word}|${flag}|${sign}`, 'gv');
/** Inside a word they would get it past everybody who mutes it. */
const unseen = new RegExp(String.raw`(${regionFlag})|\p{Default_Ignorable_Code_Point}`, 'gu');
const apostrophe = /[`\u00b4\u2018\u2019]/gu;

const spaced = (text: string, pieces: RegExp): string => ` ${(text.match(pieces) ?? []).join(' ')} `;

export function patternOf(text: string): string {
  return spaced(fold(text.replace(unseen, '$1').replace(apostrophe, "'")), piece);
}

/** Without its outer spaces, a pattern also matches inside longer words. */
export function patternOfKeyword({ keyword, wholeWord }: Pick<Keyword, 'keyword' | 'wholeWord'>): string {
  return wholeWord ? patternOf(keyword) : patternOf(keyword).trim();
}

const simplePiece = new RegExp(String.raw`${letter}+|(?!\p{Default_Ignorable_Code_Point})${sign}`, 'gv');

/** The pattern with flags and contractions split up. The ids that apps have stored for muted words are hashes of it, so it must not change. */
export const stablePatternOf = (text: string): string => spaced(patternOf(text), simplePiece);

/** All that a reader reads of a post. */
export interface Written {
  readonly text: string;
  readonly contentWarning?: string | null;
  readonly poll?: { readonly options: readonly string[] } | undefined;
  readonly media?: readonly { readonly description?: string }[];
}

/** Two spaces stand between its parts, so no phrase reaches from one into the next. */
export function patternOfPost({ text, contentWarning, media = [], poll }: Written): string {
  return [text, contentWarning, ...(poll?.options ?? []), ...media.map(({ description }) => description)]
    .map((part) => (part ? patternOf(part) : ''))
    .join('');
}
