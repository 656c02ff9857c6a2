import type { Queryable } from '../../../projections/postgres/database.ts';
import type { CleanUp, SchemaName } from '../../../projections/projection.ts';
import { derivedTables, type Tables } from './layout.ts';

/** New events wait while a step runs. */
const [accountsPerStep, rowsPerStep] = [100, 2_000];

/** Removes the rows of deleted accounts, and of the records on their posts. The views hide them in the meantime. */
export function accountCleanup(tables: Tables): CleanUp {
  const targets = [{ name: '_posts', hasRecords: false }, { name: '_removed_posts', hasRecords: false }, ...derivedTables(tables)];
  return {
    trigger: 'AccountDeleted',
    isNeeded: async (db, schema) => (await findDeleted(db, schema)).length > 0,
    async step(db, schema) {
      const userIds = await findDeleted(db, schema);
      if (userIds.length === 0) return false;
      let budget = rowsPerStep;
      for (const { name, hasRecords } of targets)
        for (const owner of hasRecords ? ['user_id', '_author_id'] : ['user_id']) {
          const deleted = await db.query({
            text: `delete from ${schema}.${name}
              where ctid = any(array(select ctid from ${schema}.${name} where ${owner} = any($1) limit $2)) returning 1`,
            values: [userIds, budget],
          });
          budget -= deleted.length;
          if (budget === 0) return true;
        }
      await db.query({ text: `delete from ${schema}._hidden_accounts where user_id = any($1)`, values: [userIds] });
      return true;
    },
  };
}

async function findDeleted(db: Queryable, schema: SchemaName): Promise<string[]> {
  const text = `select user_id as id from ${schema}._hidden_accounts where reason = 'deleted' limit ${accountsPerStep}`;
  return (await db.query<{ id: string }>({ text })).map(({ id }) => id);
}
