import { sqlStateOf } from '../failures.ts';
import { retryWhileLocked, withExclusiveLock, type ScrubPorts } from './waiting.ts';

const featureNotSupported = '0A000';

/**
 * Replaces the planner's statistics, which contain sample values. Returns false if an object such as a view prevents that.
 * @throws {ScrubBlocked}
 */
export async function replaceStatistics(ports: ScrubPorts, table: string): Promise<boolean> {
  const { database } = ports;
  await retryWhileLocked(ports, table, () => database.query({ text: `analyze ${table}` }));
  // ANALYZE keeps the old statistics if the table is empty. Setting a column to its own type deletes them without a superuser's privileges.
  const stale = await database.query<{ change: string }>({
    text: `select format('alter %I type %s', attname, format_type(atttypid, atttypmod))
        || case attcollation when 0 then '' else ' collate ' || attcollation::regcollation end as change
      from pg_class join pg_attribute on attrelid = pg_class.oid join pg_stats using (attname)
      where pg_class.oid = $1::text::regclass and schemaname || '.' || tablename = $1 and reltuples = 0 and attlen = -1
        -- Changing a foreign key's column would also lock the other table.
        and not exists (select from pg_constraint where conrelid = attrelid and contype = 'f' and attnum = any(conkey))`,
    values: [table],
  });
  if (stale.length === 0) return true;
  try {
    await withExclusiveLock(ports, [table], (db) =>
      db.query({ text: `alter table ${table} ${stale.map(({ change }) => change).join(', ')}` }),
    );
    return true;
  } catch (cause) {
    if (sqlStateOf(cause) === featureNotSupported) return false;
    throw cause;
  }
}
