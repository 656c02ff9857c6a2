import { waitForLogTail } from '../../model/read-your-writes.ts';
import { resolveAuthors, type Author } from './authors.ts';
import type { InvalidUsers } from './invalid-users.ts';
import type { Outcome, Rejected } from './outcome.ts';
import { migratePosts } from './posts.ts';
import { migrateFollows, migrateLikes } from './relations.ts';
import { referencesOf, type MigrationRow } from './rows.ts';
import type { LegacyRowServices } from './send.ts';
import { migrateUsers } from './users.ts';

/**
 * Writes a batch of rows, which may refer to each other in any order, and to earlier batches. A batch can be repeated or interrupted at any
 * point. The outcomes are in no particular order.
 * @throws OVERLOADED, TIMEOUT, NOT_CAUGHT_UP
 */
export async function migrateRows(services: LegacyRowServices, rows: readonly MigrationRow[], invalid?: InvalidUsers): Promise<Outcome[]> {
  await waitForLogTail(services);
  const ofUsers = await migrateUsers(services, ofType(rows, 'user'));
  const referenced = rows.flatMap((row) => referencesOf(row).users);
  const users = await resolveAuthors(services, referenced, ofUsers, invalid);
  const outcomes = [...ofUsers.values()];
  const current: MigrationRow[] = [];
  for (const row of rows) {
    const rejected = checkFormerAccounts(row, users);
    if (rejected) outcomes.push(rejected);
    else current.push(row);
  }
  outcomes.push(...(await migrateFollows(services, ofType(current, 'follow'), users)));
  outcomes.push(...(await migratePosts(services, ofType(current, 'post'), users)));
  outcomes.push(...(await migrateLikes(services, ofType(current, 'like'), users)));
  return outcomes;
}

const ofType = <Type extends MigrationRow['type']>(rows: readonly MigrationRow[], type: Type) =>
  rows.filter((row): row is Extract<MigrationRow, { type: Type }> => row.type === type);

/** What went with a deleted account does not return with the user's next one. */
function checkFormerAccounts(row: MigrationRow, users: ReadonlyMap<string, Author>): Rejected | undefined {
  const involved = row.type === 'post' ? [row.author] : referencesOf(row).users;
  const id = involved.find((each) => users.get(each)?.hasReturned && (row.createdAt ?? 0) < users.get(each)!.createdAt);
  if (id === undefined) return undefined;
  const message = `The user ${JSON.stringify(id)} deleted their account and signed up again. Only rows with a later "createdAt" are migrated.`;
  return { line: row.line, code: 'account-deleted', message };
}
