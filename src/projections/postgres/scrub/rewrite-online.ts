import { isDeepStrictEqual } from 'node:util';
import type { Queryable } from '../database.ts';
import { readTableDefinition, type TableDefinition } from './table-definition.ts';
import { lockTimeoutMs, retryWhileLocked, ScrubBlocked, waitForOlderTransactions, withExclusiveLock, type ScrubPorts } from './waiting.ts';

// `VACUUM FULL` blocks all queries on a table until it finishes, so a large table is rewritten as in an online schema change:
//
//   1. Create an empty copy, and a trigger that repeats every write in it.
//   2. Copy the existing rows in batches.
//   3. Compare both tables in one snapshot.
//   4. Replace the table with the copy, under a brief lock.
//
// After a crash before step 4, the table is intact, and the trigger keeps working until the next run drops it.

const workSchema = 'starling_rewrite';
const rowsPerBatch = 2_000;

/**
 * Rewrites a table while it is being read and written. Only one rewrite may run at a time. Returns false, and changes nothing, if the table
 * has been customized or has no primary key.
 * @throws {ScrubBlocked}
 */
export async function rewriteOnline(ports: ScrubPorts, table: string): Promise<boolean> {
  const { database } = ports;
  const definition = await readTableDefinition(database, table);
  if (definition.isCustomized || definition.key.length === 0) return false;
  const copy = `${workSchema}.${definition.name}`;
  const related = definition.foreignKeys.flatMap(({ child, parent }) => [child, parent]);
  try {
    await withExclusiveLock(ports, [table], (db) => createCopy(db, table, copy, definition));
    await copyRows(ports, table, copy, definition);
    await assertSameRows(database, table, copy);
    await database.query({ text: `analyze ${copy}` });
    // An older snapshot would see only a part of the copy.
    await waitForOlderTransactions(ports);
    await withExclusiveLock(ports, [table, copy, ...related], (db) => swap(db, table, copy, definition));
  } catch (cause) {
    await dropUnfinishedRewrite({ ...ports, signal: new AbortController().signal }).catch(() => undefined);
    throw cause;
  }
  for (const { child, name } of definition.foreignKeys) await database.query({ text: `alter table ${child} validate constraint ${name}` });
  return true;
}

/** @throws {ScrubBlocked} */
export async function dropUnfinishedRewrite(ports: ScrubPorts): Promise<void> {
  const [found] = await ports.database.query<{ tables: string[] }>({
    text: `select array[relnamespace::regnamespace || '.' || relname, '${workSchema}.' || relname] as tables
      from pg_trigger join pg_class on pg_class.oid = tgrelid where tgname = '${workSchema}'`,
  });
  const drop = (db: Queryable) => db.query({ text: `drop schema if exists ${workSchema} cascade` });
  await (found ? withExclusiveLock(ports, found.tables, drop) : drop(ports.database));
}

async function createCopy(
  db: Queryable,
  table: string,
  copy: string,
  { owner, columns, key, constraints, indexes }: TableDefinition,
): Promise<void> {
  const statements = [
    `create schema ${workSchema} authorization ${owner}`,
    `create table ${copy} (like ${table} including all excluding indexes)`,
    `alter table ${copy} owner to ${owner}`,
    ...constraints.map((constraint) => `alter table ${copy} add ${constraint}`),
    ...indexes.map((index) => index.replace(` ON ${table} `, ` ON ${copy} `)),
    // The columns are listed, so that writes keep working if a migration adds one.
    `create function ${workSchema}.mirror() returns trigger language plpgsql as $$ begin
      if tg_op = 'TRUNCATE' then truncate ${copy}; end if;
      if tg_op in ('UPDATE', 'DELETE') then delete from ${copy} where ${key.map((column) => `${column} = old.${column}`).join(' and ')}; end if;
      if tg_op in ('UPDATE', 'INSERT') then
        insert into ${copy} overriding system value values (${columns.map((column) => `new.${column}`).join(', ')});
      end if;
      return null;
    end $$`,
    `create trigger ${workSchema} after insert or update or delete on ${table} for each row execute function ${workSchema}.mirror()`,
    `create trigger ${workSchema}_truncate after truncate on ${table} execute function ${workSchema}.mirror()`,
  ];
  await db.query({ text: statements.join(';\n') });
}

async function copyRows(ports: ScrubPorts, table: string, copy: string, { key }: TableDefinition): Promise<void> {
  const columns = key.join(', ');
  const copyBatch = async (db: Queryable, after: readonly string[]): Promise<string[] | undefined> => {
    // This times out before PostgreSQL would resolve a deadlock by canceling a request.
    await db.query({ text: `set local lock_timeout = ${lockTimeoutMs}` });
    const isNext = after.length === 0 ? 'true' : `(${columns}) > (${after.map((_, at) => `$${at + 1}`).join(', ')})`;
    // Without the row locks, a row that is being deleted could be copied after its trigger has run.
    const [last] = await db.query<{ last_key: string[] }>({
      text: `with batch as (select * from ${table} where ${isNext} order by ${columns} limit ${rowsPerBatch} for share),
          copied as (insert into ${copy} overriding system value select * from batch on conflict do nothing)
        select array[${columns}]::text[] as last_key from batch order by (${columns}) desc limit 1`,
      values: after,
    });
    return last?.last_key;
  };
  for (let next: string[] | undefined = []; next !== undefined;) {
    const after: string[] = next;
    next = await retryWhileLocked(ports, table, () => ports.database.transaction({}, (db) => copyBatch(db, after)));
    await ports.pauseIfDue();
  }
}

async function assertSameRows(db: Queryable, table: string, copy: string): Promise<void> {
  const digest = (name: string): string => `(select array[count(*), sum(hashtextextended(whole::text, 0))] from ${name} whole)`;
  if ((await db.query({ text: `select where ${digest(table)} = ${digest(copy)}` })).length === 0) throw changedError(table);
}

async function swap(db: Queryable, table: string, copy: string, definition: TableDefinition): Promise<void> {
  const { schema, foreignKeys, identityColumns } = definition;
  await db.query({ text: `drop function ${workSchema}.mirror() cascade` });
  if (!isDeepStrictEqual(await readTableDefinition(db, table), definition)) throw changedError(table);
  const sequence = (name: string, column: string): string => `pg_get_serial_sequence('${name}', '${column}')`;
  const statements = [
    ...identityColumns.map((column) => `select setval(${sequence(copy, column)}, nextval(${sequence(table, column)}), false)`),
    ...foreignKeys.map(({ child, name }) => `alter table ${child} drop constraint ${name}`),
    `drop table ${table}`,
    `alter table ${copy} set schema ${schema}`,
    // The keys are enforced immediately. Existing rows are validated after the lock has been released.
    ...foreignKeys.map((key) => `alter table ${key.child} add constraint ${key.name} ${key.definition} not valid`),
    `drop schema ${workSchema}`,
  ];
  await db.query({ text: statements.join(';\n') });
}

function changedError(table: string): ScrubBlocked {
  return new ScrubBlocked(`${table} was altered while it was being copied, so it was not replaced: run the erasure again`);
}
