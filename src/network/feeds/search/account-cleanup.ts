import type { UserId } from '../../../events/ids.ts';
import { textArray, type Queryable } from '../../../projections/postgres/database.ts';
import type { CleanUp, SchemaName } from '../../../projections/projection.ts';
import { table } from '../../../projections/tables/table.ts';
import { postTermsSql, wordTables } from './tables.ts';
import { authorWord } from './terms.ts';
import { releaseRemovedPosts } from '../../content/removals/hiding.ts';

/** Steps are large, because a GIN index collects all of an author's rows for each one, and only searches wait for them. */
const rowsPerStep = 5_000;

/** The deleted accounts whose posts have not been removed from the index yet. */
export const deletedAccounts = table({
  name: 'deleted_accounts',
  columns: { user_id: 'uuid not null', place: 'bigint not null' },
  key: ['user_id'],
  addedBy: { AccountDeleted: (_, { user }) => ({ user_id: user }) },
});

/** Removes the posts of deleted accounts from the index. Searches hide them in the meantime. */
export const accountCleanup: CleanUp = {
  trigger: 'AccountDeleted',
  isNeeded: async (db, schema) => (await findDeletedAccount(db, schema)) !== undefined,
  async step(db, schema) {
    const userId = await findDeletedAccount(db, schema);
    if (userId === undefined) return false;
    if (await releaseRemovedPosts(db, schema, wordTables, userId)) return true;
    for (const { name } of wordTables) {
      const deleted = await db.query({
        text: `delete from ${schema}.${name} where ctid = any(array(
          select ctid from ${schema}.${name} where ${postTermsSql} @> $1::text[] limit ${rowsPerStep})) returning 1`,
        values: [textArray([authorWord(userId)])],
      });
      if (deleted.length === rowsPerStep) return true;
    }
    await db.query({ text: `delete from ${schema}.deleted_accounts where user_id = $1`, values: [userId] });
    return true;
  },
};

async function findDeletedAccount(db: Queryable, schema: SchemaName): Promise<UserId | undefined> {
  const [first] = await db.query<{ user_id: UserId }>({ text: `select user_id from ${schema}.deleted_accounts order by user_id limit 1` });
  return first?.user_id;
}
