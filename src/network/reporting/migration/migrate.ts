import { waitForLogTail } from '../../model/read-your-writes.ts';
import type { Outcome } from './outcome.ts';
import { migratePosts } from './posts.ts';
import { findKnownUsers } from './queries.ts';
import { migrateFollows, migrateLikes } from './relations.ts';
import { referencesOf, type MigrationRow } from './rows.ts';
import type { MigrationServices } from './send.ts';
import { migrateUsers } from './users.ts';

/**
 * Writes a batch of rows, which may refer to each other in any order, and to earlier batches. It keeps no state of its own, so a batch can
 * be repeated or interrupted at any point. The outcomes are in no particular order.
 * @throws OVERLOADED, TIMEOUT, NOT_CAUGHT_UP
 */
export async function migrateRows(services: MigrationServices, rows: readonly MigrationRow[]): Promise<Outcome[]> {
  const ofType = <Type extends MigrationRow['type']>(type: Type) =>
    rows.filter((row): row is Extract<MigrationRow, { type: Type }> => row.type === type);
  await waitForLogTail(services);
  const outcomes = await migrateUsers(services, ofType('user'));
  const users = await findKnownUsers(
    services.database,
    rows.flatMap((row) => referencesOf(row).users),
  );
  outcomes.push(...(await migrateFollows(services, ofType('follow'), users)));
  outcomes.push(...(await migratePosts(services, ofType('post'), users)));
  outcomes.push(...(await migrateLikes(services, ofType('like'), users)));
  return outcomes;
}
