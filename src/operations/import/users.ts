import type { Handle } from '../../platform/handle.ts';
import type { UserId } from '../../events/ids.ts';
import { parseHandle, userIdOf } from '../../events/ids.ts';
import { parseHandleInput } from '../../network/model/lookups.ts';
import { isMissing } from './text/missing.ts';

/** A user as the files name them. Numbers of up to 15 digits stay numbers, which take little memory; all others are handles. */
export type FileUser = number | Handle;

/** One file names all users in one way. */
export type Naming = 'numbers' | 'handles';

/** Numbers as they may come, also those that cannot be taken, such as 1,117 and 1.2E+17. */
const numeric = /^\d[\d.,\s]*(?:E\+?\d+)?$/i;
// Without leading zeros, so that a number is written in one way only. A number of JavaScript holds 15 digits, a handle 29 behind its letter.
const shortNumber = /^(?:0|[1-9]\d{0,14})$/;
const longNumber = /^[1-9]\d{15,28}$/;
/** Such as 1.23457E+17: what a spreadsheet shows, and saves, for a number of more than 15 digits. */
const rounded = /^\d(?:[.,]\d+)?E\+?\d+$/i;

/** How a cell names its user. */
export function namingOf(cell: string | undefined): Naming {
  return numeric.test(cell?.trim() ?? '') ? 'numbers' : 'handles';
}

export function parseUser(cell: string | undefined, naming: Naming): FileUser | undefined {
  if (cell === undefined) return undefined;
  if (naming === 'numbers' && shortNumber.test(cell)) return Number(cell);
  if (isMissing(cell)) return undefined;
  if (naming === 'handles') return copy(parseHandleInput(cell));
  const name = cell.trim();
  const whole = plainNumber(name);
  if (shortNumber.test(whole)) return Number(whole);
  return longNumber.test(name) ? copy(handleOfNumber(name)) : undefined;
}

/** R writes 1e+05 where that is shorter, and NumPy has 18 decimals. Spreadsheets, which round, write a capital E. */
const exact = /^\d(?:\.\d{1,3}|\.\d{18})?e\+(?:0\d|1[0-4])$/;

/** A whole number in digits alone; all else as it is. Programs write 1117.0 when another row of the column is empty. */
export function plainNumber(cell: string): string {
  return exact.test(cell) ? String(Number(cell)) : cell.replace(/^(\d+)\.0$/, '$1');
}

/** A part of a string keeps all of it in memory: here that is a whole block of the file. */
function copy(handle: Handle | undefined): Handle | undefined {
  return handle && (Buffer.from(handle, 'latin1').toString('latin1') as Handle);
}

export function isRounded(number: string): boolean {
  return rounded.test(number);
}

export function roundedNumber(name: string): string {
  return `a spreadsheet has rounded this number: ${quote(name)}. Load the source there again with this column as text, and save it once more`;
}

/** Why a cell names nobody. */
export function whyNoUser(cell: string | undefined, naming: Naming): string {
  const name = cell?.trim() ?? '';
  if (name === '') return 'a cell is empty where a user should stand';
  const quoted = quote(name);
  if (isRounded(name)) return roundedNumber(name);
  if (isMissing(name)) {
    const cure = naming === 'handles' && parseHandle(name) !== undefined ? `, or write "@${name}" if it is a handle` : '';
    return `${quoted} stands for a missing value where a user is wanted: remove the rows without one${cure}`;
  }
  if (naming === 'handles') return `${quoted} is no handle: 1 to 30 of a-z, 0-9 and _ are wanted`;
  if (parseHandle(name) === undefined || namingOf(name) === 'numbers')
    return `a whole number without leading zeros is wanted, not ${quoted}`;
  return `users are numbers in this file, and ${quoted} is none. If the numbers are handles, write "@" before the first one`;
}

export function handleOf(user: FileUser): Handle {
  return typeof user === 'number' ? handleOfNumber(user) : user;
}

/** A letter stands before a number. */
function handleOfNumber(number: number | string): Handle {
  return `u${number}` as Handle;
}

/** Keeps the ids that it has made: each takes a hash. */
export function createUserIds(namespace: string): (user: FileUser) => UserId {
  const ids = new Map<FileUser, UserId>();
  return (user) => {
    let id = ids.get(user);
    if (id === undefined) ids.set(user, (id = userIdOf(handleOf(user), namespace)));
    return id;
  };
}

export function quote(text: string): string {
  return JSON.stringify(text.length > 40 ? `${text.slice(0, 40)}…` : text);
}
