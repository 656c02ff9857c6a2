import { hash } from 'node:crypto';

const start = 10n ** 17n;
const hexDigits = 14;

/**
 * Derives a numeric id for an object that has a random id and no log position. 56 bits are enough, because lookups are scoped to one owner.
 */
export function hexToNumericId(id: string): string {
  return String(start + BigInt(`0x${id.replaceAll('-', '').slice(0, hexDigits)}`));
}

export const hashToNumericId = (text: string): string => hexToNumericId(hash('sha256', text));

/** Recovers the first hex digits of the original id. */
export function numericIdToHex(number: string): string | undefined {
  return /^1\d{17}$/.test(number) ? (BigInt(number) - start).toString(16).padStart(hexDigits, '0') : undefined;
}
