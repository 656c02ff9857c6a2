import { hash } from 'node:crypto';

const start = 10n ** 17n;
const hexDigits = 14;

/** For what has a random id and no place. 56 bits of it are enough, since it is looked for among those of one owner. */
export function numberOfHex(id: string): string {
  return String(start + BigInt(`0x${id.replaceAll('-', '').slice(0, hexDigits)}`));
}

export const numberOfText = (text: string): string => numberOfHex(hash('sha256', text));

/** What such an id begins with. */
export function hexOfNumber(number: string): string | undefined {
  return /^1\d{17}$/.test(number) ? (BigInt(number) - start).toString(16).padStart(hexDigits, '0') : undefined;
}
