import { limits } from '../../../config/limits.ts';
import { patternOf } from './patterns.ts';

const hasWordOrSymbol = /[\p{L}\p{N}\p{So}\p{Sc}]/u;
/** Taken as it stands it would hide nothing, and its writer would not know why. */
const regularExpression = /^\/.+\/[a-z]{0,3}$|[.)\]][*+]|\\[bdsw]|\S\|\S|\[.+-.+\]|^\^\p{L}|\p{L}\*$/iu;
/** Some characters unfold into whole phrases, and a key of PostgreSQL has a limit. */
const patternBytesMax = 2_000;

/** Validates a muted word or the keyword of a filter, and normalizes its white space. */
export function parseMutedWord(typed: string): { readonly word: string } | 'word-invalid' | 'word-is-expression' {
  const word = typed.trim().replaceAll(/\s+/gu, ' ');
  if (word.length > limits.mutedWordLengthMax) return 'word-invalid';
  if (regularExpression.test(word)) return 'word-is-expression';
  const pattern = patternOf(word);
  return hasWordOrSymbol.test(pattern) && Buffer.byteLength(pattern) <= patternBytesMax ? { word } : 'word-invalid';
}
