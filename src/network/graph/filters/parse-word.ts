import { limits } from '../../../config/limits.ts';
import { toPattern } from './patterns.ts';

const hasWordOrSymbol = /[\p{L}\p{N}\p{So}\p{Sc}]/u;
/** Detects input that looks like a regular expression. Matched literally, it would hide nothing and the user would not know why. */
const regularExpression = /^\/.+\/[a-z]{0,3}$|[.)\]][*+]|\\[bdsw]|\S\|\S|\[.+-.+\]|^\^\p{L}|\p{L}\*$/iu;
/** Normalization expands some characters into whole phrases, and PostgreSQL limits the size of index keys. */
const patternBytesMax = 2_000;

/** Validates a muted word or the keyword of a filter, and normalizes its white space. */
export function parseMutedWord(input: string): { readonly word: string } | 'word-invalid' | 'word-is-expression' {
  const word = input.trim().replaceAll(/\s+/gu, ' ');
  if (word.length > limits.mutedWordLengthMax) return 'word-invalid';
  if (regularExpression.test(word)) return 'word-is-expression';
  const pattern = toPattern(word);
  return hasWordOrSymbol.test(pattern) && Buffer.byteLength(pattern) <= patternBytesMax ? { word } : 'word-invalid';
}
