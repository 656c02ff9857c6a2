import type { Queryable } from './postgres/database.ts';

// A node refuses to join newer ones, but after a full stop it would find none. It would then serve the site as it was at the first event
// that it cannot read, including everything that has been deleted since. So the database records the oldest version that may use it.
//
// The record is a row among the numbered migrations, because every release refuses a database with a number that it does not know.

/** A row with this number plus a version of the main read model excludes all earlier versions. */
export const versionRowsStart = 1_000;

export async function excludeOlderVersions(db: Queryable, version: number): Promise<void> {
  await db.query({
    text: `insert into starling.migrations values ($1, $2, '') on conflict do nothing`,
    values: [versionRowsStart + version, `read models ${version}`],
  });
}

/** Returns 0 if no version is excluded. */
export async function readOldestVersion(db: Queryable): Promise<number> {
  const [row] = await db.query<{ version: number | null }>({
    text: 'select max(number) - $1 as version from starling.migrations where number > $1',
    values: [versionRowsStart],
  });
  return row!.version ?? 0;
}

/** @throws {Error} if the site has finished an upgrade to a newer version. */
export async function assertVersionAllowed(db: Queryable, version: number): Promise<void> {
  const oldest = await readOldestVersion(db);
  if (version < oldest)
    throw new Error(
      `this site has been upgraded to a newer Starling (read models ${oldest}, but this version has ${version}): run the newer version, or restore a backup from before the upgrade`,
    );
}
