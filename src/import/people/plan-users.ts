import type { CheckedFiles } from '../check-files.ts';
import { ImportFailed } from '../import-failed.ts';
import { hasAuthors } from '../posts-file.ts';
import type { UserIndex } from '../user-index.ts';
import { type FileUser, handleOf } from '../users.ts';
import type { Accounts, Match } from './accounts.ts';
import { createOrigins } from './file-origins.ts';
import { type PersonOrigin, tableOrigin } from './origin.ts';

export interface UsersPlan {
  /** Everyone who gets an account unless they have one. */
  readonly users: readonly FileUser[];
  readonly originsOf: (user: FileUser) => readonly PersonOrigin[];
  readonly existing: ReadonlyMap<FileUser, Match>;
  /** Those who may become the authors of posts that name none. */
  readonly authors: Pick<UserIndex, 'users' | 'followers'>;
  /** The members whose names followers-only posts contain, but who are not the people meant. */
  readonly mentionedNamesakes: ReadonlySet<string>;
}

/**
 * Decides which accounts the import may act as. It writes nothing.
 * @throws {ImportFailed} if one of them belongs to a namesake.
 */
export async function planUsers(files: CheckedFiles, accounts: Accounts): Promise<UsersPlan> {
  const { userIndex, newcomers, messages } = files;
  const users = newcomers.length === 0 ? userIndex.users : [...userIndex.users, ...newcomers];
  const { originsOf, provenOriginsOf } = createOrigins(files);
  const senders = [...new Set(messages.map(({ from }) => from))];
  const existing = await accounts.matchAll([...users, ...senders], provenOriginsOf);
  const namesakes = [...existing].flatMap(([user, match]) => (match === 'namesake' ? handleOf(user) : []));
  if (namesakes.length > 0) throw namesakesFound(namesakes, files.contentOrigin !== undefined);

  const mentioned = await accounts.matchAll([...files.privatelyMentioned], () => [tableOrigin]);
  const isDrawn = (_: unknown, at: number) => existing.get(userIndex.users[at]!) !== 'named';
  const authors = { users: userIndex.users.filter(isDrawn), followers: userIndex.followers.filter(isDrawn) };
  if (files.postCount > 0 && !hasAuthors(files.posts!) && authors.users.length === 0)
    throw new ImportFailed('REFUSED', 'the posts name no authors, and members are never chosen at random: pass --author HANDLE');
  return {
    users,
    originsOf,
    existing,
    authors,
    mentionedNamesakes: new Set([...mentioned].flatMap(([user, match]) => (match === 'namesake' ? handleOf(user) : []))),
  };
}

const listedMax = 20;

function namesakesFound(handles: readonly string[], isUnconfirmed: boolean): ImportFailed {
  const listed = handles.slice(0, listedMax);
  const names = `${listed.join(', ')}${handles.length > listedMax ? ` and ${handles.length - listedMax} more` : ''}`;
  return new ImportFailed(
    'REFUSED',
    `nothing was posted, because these usernames in the files belong to existing accounts, which may be other people's: ${names}. ` +
      (isUnconfirmed ? 'Anyone can edit an archive, so only a repetition of the same import is trusted. ' : '') +
      `If they are the same people, add --same-users ${handles.length > listedMax ? 'all' : listed.join(',')}. Otherwise, ${isUnconfirmed ? 'choose another username' : 'rename them in a table, or import their archives separately'} with --author NEW_HANDLE`,
  );
}
