import { limits } from '../../config/limits.ts';
import { type FollowsFile, readFollows } from './follows-file.ts';
import { ImportFileError } from './text/import-file-error.ts';
import type { FileUser } from './users.ts';

export interface CheckContext {
  readonly signal: AbortSignal;
  /** Called for each batch with its rows. */
  count(rows: number): void;
}

/** What the follows file says about the users, gathered in one pass that also checks every row of it. */
export interface Population {
  /** In the order in which the file names them first. */
  readonly users: readonly FileUser[];
  readonly follows: number;
  /** How many follow the user, by the user's place in `users`; a follow that comes twice counts once more. */
  readonly followers: Uint32Array;
  has(user: FileUser): boolean;
}

/** Without a follows file. */
export const nobody: Population = { users: [], follows: 0, followers: new Uint32Array(), has: () => false };

/** @throws {ImportFileError} */
export async function readPopulation(file: FollowsFile, { signal, count }: CheckContext): Promise<Population> {
  const places = new Map<FileUser, number>();
  const users: FileUser[] = [];
  const followers: number[] = [];
  let follows = 0;
  const placeOf = (user: FileUser): number => {
    const known = places.get(user);
    if (known !== undefined) return known;
    if (places.size >= limits.importUsersMax)
      throw new ImportFileError(file.path, undefined, `more than ${limits.importUsersMax} users: import it in several parts`);
    places.set(user, places.size);
    users.push(user);
    return followers.push(0) - 1;
  };
  for await (const batch of readFollows(file)) {
    signal.throwIfAborted();
    count(batch.length);
    for (const { follower, followee } of batch) {
      placeOf(follower);
      const place = placeOf(followee);
      followers[place] = followers[place]! + 1;
    }
    follows += batch.length;
  }
  if (file.naming === 'numbers' && areRounded(users)) {
    const example = users.find((user) => typeof user === 'string')!.slice(1);
    throw new ImportFileError(
      file.path,
      undefined,
      `a spreadsheet has rounded the long numbers, such as ${example}: all end in zeros, and neighbours are one now. Load the source there again with these columns as text`,
    );
  }
  return { users, follows, followers: Uint32Array.from(followers), has: (user) => places.has(user) };
}

/** Digits that a spreadsheet keeps of a number. */
const digitsKept = 15;
/** So many zeros in the places of lost digits are no chance: one in a million. */
const zerosMin = 6;

/** Do all numbers with more digits than a spreadsheet keeps end in zeros there? */
function areRounded(users: readonly FileUser[]): boolean {
  let zeros = 0;
  for (const user of users) {
    if (typeof user === 'number') continue;
    const lost = user.slice(1 + digitsKept);
    if (/[^0]/.test(lost)) return false;
    zeros += lost.length;
  }
  return zeros >= zerosMin;
}
