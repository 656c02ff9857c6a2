import { plainArray, type Queryable } from '../../../../projections/postgres/database.ts';
import type { HoldKind } from './events.ts';

// The ledger has the holds that are not in the log yet: those of release 0.6.0, those of a rolling upgrade, and those that a recovery adds.
// They count like any other until a job has moved them.

const columns = {
  user: { table: 'starling.migrated_users', flag: 'is_rejected', subject: 'key', type: 'text' },
  private: { table: 'starling.migrated_users', flag: 'is_private', subject: 'key', type: 'text' },
  row: { table: 'starling.migrated_rows', flag: 'is_held', subject: 'key', type: 'text' },
  post: { table: 'starling.migrated_posts', flag: 'is_narrowed', subject: 'post_id', type: 'uuid' },
} as const;

/** Selects the subjects as text: all of them, or only the one that `wanted` evaluates to. */
export function selectUnlogged(kind: HoldKind, wanted?: string): string {
  const { table, flag, subject, type } = columns[kind];
  return `select held.${subject}::text as subject from ${table} held where held.${flag}${wanted ? ` and held.${subject} = (${wanted})::${type}` : ''}`;
}

export async function addUnlogged(db: Queryable, kind: HoldKind, subjects: readonly string[]): Promise<void> {
  const { table, flag } = columns[kind];
  const [others, values] = kind === 'row' ? [', is_deleted', ', false'] : ['', ''];
  const text =
    kind === 'post'
      ? `update ${table} set ${flag} = true where post_id = any($1::uuid[])`
      : `insert into ${table} (key, ${flag}${others}) select unnest($1::text[]), true${values} order by 1
        on conflict (key) do update set ${flag} = true`;
  await db.query({ text, values: [plainArray(subjects)] });
}

export async function removeUnlogged(db: Queryable, kind: HoldKind, subjects: readonly string[]): Promise<void> {
  const { table, flag, subject, type } = columns[kind];
  await db.query({
    text: `update ${table} set ${flag} = false where ${flag} and ${subject} = any($1::${type}[])`,
    values: [plainArray(subjects)],
  });
}
