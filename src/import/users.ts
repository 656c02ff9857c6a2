import type { Handle } from '../platform/handle.ts';
import { parseAccountKey, nameIdOf, type UserId } from '../events/ids.ts';
import { parseHandleInput } from '../network/model/lookups.ts';
import { isMissing } from '../text/cells.ts';

/** A user in an import file. Numeric ids of up to 15 digits are stored as numbers to save memory. All others are handles. */
export type FileUser = number | Handle;

/** How a file identifies users. One file cannot mix the two. */
export type Naming = 'numbers' | 'handles';

/** Anything that looks like a number, including unusable forms such as 1,117 and 1.2E+17. */
const numeric = /^\d[\d.,\s]*(?:E\+?\d+)?$/i;
// Leading zeros are rejected, so that each id has one spelling. A JavaScript number holds 15 digits, and a handle 29 after its prefix.
const shortNumber = /^(?:0|[1-9]\d{0,14})$/;
const longNumber = /^[1-9]\d{15,28}$/;
/** Spreadsheets display and save numbers of more than 15 digits in a form such as 1.23457E+17. */
const rounded = /^\d(?:[.,]\d+)?E\+?\d+$/i;

export function detectNaming(cell: string | undefined): Naming {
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
  return longNumber.test(name) ? copy(numberToHandle(name)) : undefined;
}

/**
 * Lossless scientific notation: R writes 1e+05 if that is shorter, and NumPy writes 18 decimals. Spreadsheets, which round, use a capital
 * E.
 */
const exact = /^\d(?:\.\d{1,3}|\.\d{18})?e\+(?:0\d|1[0-4])$/;

/** Normalizes an integer to plain digits, and returns other text unchanged. Some tools write 1117.0 if the column has empty cells. */
export function plainNumber(cell: string): string {
  return exact.test(cell) ? String(Number(cell)) : cell.replace(/^(\d+)\.0$/, '$1');
}

/** Copies the string, because a substring would retain a whole block of the file in memory. */
function copy(handle: Handle | undefined): Handle | undefined {
  return handle && (Buffer.from(handle, 'latin1').toString('latin1') as Handle);
}

export function isRounded(number: string): boolean {
  return rounded.test(number);
}

export function roundedNumberMessage(name: string): string {
  return `a spreadsheet has rounded this number: ${quote(name)}. Open the original data with this column formatted as text, and save it again`;
}

export function invalidUserMessage(cell: string | undefined, naming: Naming): string {
  const name = cell?.trim() ?? '';
  if (name === '') return 'expected a user, but the cell is empty';
  const quoted = quote(name);
  if (isRounded(name)) return roundedNumberMessage(name);
  if (isMissing(name)) {
    const advice = naming === 'handles' && parseAccountKey(name) !== undefined ? `, or write "@${name}" if it is a handle` : '';
    return `${quoted} is a placeholder for a missing value: remove the rows that have no user${advice}`;
  }
  if (naming === 'handles') return `${quoted} is not a valid handle: use 1 to 30 characters from a-z, 0-9 and _, with single dots inside`;
  if (parseAccountKey(name) === undefined || detectNaming(name) === 'numbers')
    return `expected a whole number without leading zeros, but found ${quoted}`;
  return `this file identifies users by number, but ${quoted} is not a number. If the numbers are handles, write "@" before the first one`;
}

export function handleOf(user: FileUser): Handle {
  return typeof user === 'number' ? numberToHandle(user) : user;
}

function numberToHandle(number: number | string): Handle {
  return `u${number}` as Handle;
}

/** Memoizes `nameIdOf`, because each id requires a hash. */
export function createUserIds(namespace: string): (user: FileUser) => UserId {
  const ids = new Map<FileUser, UserId>();
  return (user) => {
    let id = ids.get(user);
    if (id === undefined) ids.set(user, (id = nameIdOf(handleOf(user), namespace)));
    return id;
  };
}

export function quote(text: string): string {
  return JSON.stringify(text.length > 40 ? `${text.slice(0, 40)}…` : text);
}

/** The users in the follows file, if there is one. */
export interface KnownUsers {
  readonly naming: Naming | undefined;
  readonly users: readonly FileUser[];
}
