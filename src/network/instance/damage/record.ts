import { limits } from '../../../config/limits.ts';
import type { StateTableSql } from '../../../projections/migrate-schema.ts';
import { findCorruptTable } from '../../../projections/postgres/corruption.ts';
import { plainArray, textArray, type Queryable } from '../../../projections/postgres/database.ts';
import { isMissingTable } from '../../../projections/postgres/failures.ts';
import { printableReason } from '../health/describe.ts';
import { findExpectedFiles } from '../media/expected-files.ts';
import { damageParts, type Damage, type DamagePart, type KnownDamage } from '../../../platform/damage.ts';
import { remedies } from './describe.ts';

// The record of known damage. A repair or a complete check removes an entry. An entry also stops counting when its subject is gone: when a
// replay or REINDEX has replaced PostgreSQL's file, or when nothing shows the image any longer.

export const damageTable: StateTableSql = {
  name: 'known damage',
  schema: 'starling',
  sql: `
create table if not exists starling.damage (
  part text not null,
  subject text not null,
  reason text not null,
  -- These two are set for a file of PostgreSQL.
  table_oid oid,
  filenode oid,
  found_at timestamptz not null default now(),
  last_found_at timestamptz not null default now(),
  primary key (part, subject))`,
};

const isFileInUse = `(filenode is null or exists (select from pg_class whole where whole.oid = table_oid
  and format('%s.%I', relnamespace::regnamespace, relname) = subject and exists (select from pg_class where pg_relation_filenode(oid) = filenode)))`;

/** Adds the name of the table to damage that PostgreSQL has reported. */
export async function locateDamage(db: Queryable, damage: Damage): Promise<Damage> {
  const table = damage.part === 'database' && damage.subject === '' && (await findCorruptTable(db, damage.reason));
  if (!table) return damage;
  return { part: table.isReadModel ? 'read-model' : 'database', subject: table.name, reason: `${table.name}: ${damage.reason}` };
}

/** Records damage, up to a limit for each part. */
export async function reportDamage(db: Queryable, found: readonly Damage[]): Promise<void> {
  if (found.length === 0) return;
  // Outdated entries must not use up the limit.
  await db.query({ text: `delete from starling.damage where not ${isFileInUse}` });
  await clearMediaDamage(db, await findUnneededMedia(db, await readEntries(db)));
  for (const damage of limitDamage(found)) {
    const { part, subject, reason } = await locateDamage(db, damage);
    // A replay's own tables serve no requests, and the next replay drops them.
    if (part === 'read-model' && /_(?:old|shadow)\./.test(subject)) continue;
    const table = subject !== '' && (part === 'read-model' || part === 'database') ? await findCorruptTable(db, reason) : undefined;
    await db.query({
      text: `insert into starling.damage select $1::text, $2::text, $3, $4, $5
        where (select count(*) from starling.damage where part = $1 and subject <> $2) < $6
        on conflict (part, subject) do update set last_found_at = now()`,
      values: [part, subject, printableReason(reason), table?.oid ?? null, table?.filenode ?? null, limits.damagePerPartMax],
    });
  }
}

export function limitDamage(found: readonly Damage[]): Damage[] {
  return damageParts.flatMap((part) => found.filter((each) => each.part === part).slice(0, limits.damagePerPartMax));
}

/**
 * Removes the entries that a repair or a complete check has not found again since it began, `ageMs` ago. Entries for PostgreSQL's files
 * stay, because no check reads every page of every index.
 */
export async function clearDamage(db: Queryable, parts: readonly DamagePart[], ageMs: number): Promise<void> {
  await db.query({
    text: `delete from starling.damage
      where part = any($1::text[]) and filenode is null and last_found_at < now() - $2::float8 * interval '1 ms'`,
    values: [plainArray(parts), ageMs],
  });
}

export async function clearMediaDamage(db: Queryable, keys: readonly string[]): Promise<void> {
  await db.query({ text: `delete from starling.damage where part = 'media' and subject = any($1::text[])`, values: [textArray(keys)] });
}

export async function readDamage(db: Queryable): Promise<KnownDamage[]> {
  // The database of an older release lacks the table.
  const entries = await readEntries(db).catch((error: unknown) => (isMissingTable(error) ? [] : Promise.reject(error)));
  const unneeded = await findUnneededMedia(db, entries);
  return entries.filter(({ subject }) => !unneeded.includes(subject)).map((entry) => ({ ...entry, remedy: remedies[entry.part] }));
}

function readEntries(db: Queryable): Promise<Omit<KnownDamage, 'remedy'>[]> {
  return db.query({
    text: `select part, subject, reason, to_char(found_at at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS"Z"') as "foundAt"
      from starling.damage where part = any($1::text[]) and ${isFileInUse} order by array_position($1, part), found_at`,
    values: [plainArray(damageParts)],
  });
}

async function findUnneededMedia(db: Queryable, entries: readonly Damage[]): Promise<string[]> {
  const keys = entries.filter(({ part }) => part === 'media').map(({ subject }) => subject);
  // The table of uploads may be damaged too.
  const expected = await findExpectedFiles(db, keys).catch(() => undefined);
  return expected ? keys.filter((key) => expected.get(key)?.isLost ?? true) : [];
}
