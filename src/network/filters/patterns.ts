import { fold } from '../../words/fold.ts';
import { unspaced } from '../../words/links.ts';

// A text and a muted word are spelled the same way: their pieces, each between spaces. Then "has the word" is "has these characters", here and in SQL.
// A piece is a word, a character of a script without spaces, or a sign. So "art" is not in "party", and "#art", "C++" and an emoji mean themselves.

const piece = new RegExp(String.raw`[[\p{L}\p{M}\p{N}_]--[${unspaced}]]+|[^\s\p{Pd}\p{Cc}]`, 'gv');
/** Inside a word they would get it past everybody who mutes it. */
const unseen = /\p{Default_Ignorable_Code_Point}/gu;
const apostrophe = /[`\u00b4\u2018\u2019]/gu;

export function patternOf(text: string): string {
  return ` ${(fold(text.replace(unseen, '').replace(apostrophe, "'")).match(piece) ?? []).join(' ')} `;
}

/** All that a reader reads of a post. */
export interface Written {
  readonly text: string;
  readonly contentWarning?: string | null;
  readonly poll?: { readonly options: readonly string[] };
  readonly media?: readonly { readonly description?: string }[];
}

/** Two spaces stand between its parts, so no phrase reaches from one into the next. */
export function patternOfPost({ text, contentWarning, media = [], poll }: Written): string {
  return [text, contentWarning, ...(poll?.options ?? []), ...media.map(({ description }) => description)]
    .map((part) => (part ? patternOf(part) : ''))
    .join('');
}
