import { createHash } from 'node:crypto';

// Sanitizes untrusted data from external sources into values that both PostgreSQL and JavaScript can represent.

/** In UTF-16 code units. A PostgreSQL index entry is limited to 2,704 bytes. */
const idLengthMax = 500;
/** The years 1 to 9999, in epoch milliseconds. */
const [timeMin, timeMax] = [Date.parse('0001-01-01T00:00:00Z'), Date.parse('9999-12-31T23:59:59.999Z')];

/** Replaces NUL and lone surrogates with U+FFFD. */
export function storableText(text: string): string {
  return text.replaceAll(/[\0\p{Surrogate}]/gu, '\uFFFD');
}

/** Hashes ids that are too long. */
export function storableId(id: string): string {
  return id.length > idLengthMax ? createHash('sha256').update(id).digest('hex') : storableText(id);
}

/** Parses an author-supplied timestamp. Returns `fallback` if it is invalid or out of range. */
export function storableTime(value: unknown, fallback: number): number {
  const time = Date.parse(String(value));
  return time >= timeMin && time <= timeMax ? time : fallback;
}
