import { limits } from '../config/limits.ts';
import { type FollowsFile, readFollows } from './follows-file.ts';
import { ImportFileError } from './text/import-file-error.ts';
import type { FileUser } from './users.ts';
import type { RemoteAccounts } from './personal/remote-accounts.ts';
import type { OnSkipped } from './skipped.ts';

export interface CheckContext {
  /** If present, an address means the account on its own server, and never a local user with the same name. */
  readonly remoteAccounts?: RemoteAccounts | undefined;
  /** Whether only members can read this site. By default, it counts as public. */
  readonly isClosedSite?: boolean | undefined;
  /** The site's post length. Without it, the default applies. */
  readonly postLength?: number | undefined;
  /** The most files in a post on this site. Without it, the default applies. */
  readonly mediaPerPost?: number | undefined;
  /** Skips a post of an archive that has an unclear field, instead of stopping. A member has no options that could explain it. */
  readonly skipsUnclear?: boolean;
  readonly signal: AbortSignal;
  /** Called with the number of rows in each batch. */
  count(rows: number): void;
}

/** The users in the follows file, collected in one pass that also validates every row. */
export interface UserIndex {
  /** In order of first appearance. */
  readonly users: readonly FileUser[];
  readonly follows: number;
  /** Follower counts, indexed like `users`. A duplicate follow is counted twice. */
  readonly followers: Uint32Array;
  has(user: FileUser): boolean;
}

export const emptyUserIndex: UserIndex = { users: [], follows: 0, followers: new Uint32Array(), has: () => false };

/** @throws {ImportFileError} */
export async function buildUserIndex(file: FollowsFile, { signal, count }: CheckContext, onSkipped?: OnSkipped): Promise<UserIndex> {
  const indexes = new Map<FileUser, number>();
  const users: FileUser[] = [];
  const followers: number[] = [];
  let follows = 0;
  const indexOf = (user: FileUser): number => {
    const known = indexes.get(user);
    if (known !== undefined) return known;
    if (indexes.size >= limits.importUsersMax)
      throw new ImportFileError(file.path, undefined, `more than ${limits.importUsersMax} users: import it in several parts`);
    indexes.set(user, indexes.size);
    users.push(user);
    return followers.push(0) - 1;
  };
  for await (const batch of readFollows(file, onSkipped)) {
    signal.throwIfAborted();
    count(batch.length);
    for (const { follower, followee } of batch) {
      indexOf(follower);
      const index = indexOf(followee);
      followers[index] = followers[index]! + 1;
    }
    follows += batch.length;
  }
  if (file.naming === 'numbers' && areRounded(users)) {
    const example = users.find((user) => typeof user === 'string')!.slice(1);
    throw new ImportFileError(
      file.path,
      undefined,
      `a spreadsheet has rounded the long ids, such as ${example}: they all end in zeros, so different users may have been merged. Open the original data again with these columns formatted as text`,
    );
  }
  return { users, follows, followers: Uint32Array.from(followers), has: (user) => indexes.has(user) };
}

/** The precision of numbers in a spreadsheet. */
const digitsKept = 15;
/** The chance of this many zeros by coincidence is one in a million. */
const zerosMin = 6;

/** Returns whether all digits beyond a spreadsheet's precision are zeros. */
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
