import { fold } from './fold.ts';

/** The share of the shorter text that the longer one must repeat. */
const sharedMin = 0.55;

/** A text with fewer characters, such as "Thanks", occurs in unrelated ones by chance. */
const distinctiveLength = 12;

/** Only the beginning of a longer text is compared, which bounds the cost. */
const comparedLengthMax = 4_000;

const token = /https?:\/\/\S+|@[\w@.-]+|[^\s\p{P}]/gu;

/** Whether one text looks like a corrected, reordered, shortened or extended copy of the other. */
export function resembles(one: string, other: string): boolean {
  const [shorter = [], longer = []] = [one, other].map(unitsOf).toSorted((a, b) => a.length - b.length);
  if (shorter.length === 0) return false;
  // The longer a text is, the longer are the sequences that it has in common with any other.
  const size = Math.max(2, Math.round(Math.log2(longer.length)) - 2);
  const [few, many] = [shinglesOf(shorter, size), shinglesOf(longer, size)];
  const shared = [...few].filter((shingle) => many.has(shingle)).length;
  return shared >= sharedMin * Math.max(few.size, Math.min(many.size, distinctiveLength));
}

/** Unrelated texts often mention the same people or link to the same site. A mention counts as one character, and a link only as a whole. */
function unitsOf(text: string): string[] {
  return (fold(text.slice(0, comparedLengthMax)).match(token) ?? []).flatMap((found) =>
    found.startsWith('http') ? Array.from({ length: distinctiveLength }, (_, index) => `${index}${found}`) : found,
  );
}

function shinglesOf(units: readonly string[], size: number): Set<string> {
  const padded = [' ', ...units, ' '];
  return new Set(padded.slice(size - 1).map((_, start) => padded.slice(start, start + size).join('')));
}
