import { createHash } from 'node:crypto';
import { readFile, readdir } from 'node:fs/promises';
import { giveToOwner } from './owner.ts';
import type { Database, Session } from './postgres/database.ts';

const folder = new URL('./migrations/', import.meta.url);
// Any number will do, as long as it stays: it keeps two processes that start at once apart.
const advisoryLock = 7_254_113_001;

/**
 * Tables that are kept beside the sessions, and not built from the log. This is the way to make all new ones: older nodes pass over them, while they would
 * refuse a numbered migration. `sql` runs once for each `name`. It only adds, with `if not exists`, since earlier versions made some without a record.
 */
export interface StateTableSql {
  readonly name: string;
  readonly schema: string;
  readonly sql: string;
}

const sessionDetails: StateTableSql = {
  name: 'details of sessions',
  schema: 'starling',
  sql: `alter table starling.sessions
    -- Where the log stood when the session was opened; null for one that the first version has opened.
    add column if not exists place bigint,
    add column if not exists device text,
    -- Milliseconds since the epoch; null until it is used some time after it was opened.
    add column if not exists last_used_at bigint`,
};

const sessionApps: StateTableSql = {
  name: 'apps of sessions',
  schema: 'starling',
  sql: 'alter table starling.sessions add column if not exists app jsonb',
};

/**
 * Brings the shared schema `starling` up to date, all or nothing, one process at a time.
 * @throws {Error} with the cure, when a newer Starling has been here, or when a migration is not the one that ran.
 */
export async function migrate(database: Database, kept: readonly StateTableSql[] = []): Promise<void> {
  const ours = await readMigrations();
  // A new index over many rows takes its time.
  await database.transaction({ unlimited: true }, async (session) => {
    await session.query({ text: 'select pg_advisory_xact_lock($1)', values: [advisoryLock] });
    await session.query({ text: 'create schema if not exists starling' });
    await session.query({
      text: 'create table if not exists starling.migrations (number integer primary key, name text not null, checksum text not null)',
    });
    const done = await session.query<{ number: number; name: string; checksum: string }>({
      text: 'select * from starling.migrations order by number',
    });
    const newest = done.at(-1)?.number ?? 0;
    const known = ours.at(-1)?.number ?? 0;
    if (newest > known) {
      throw new Error(
        `this database was written by a newer Starling (migration ${newest}, this one knows ${known}): start that version, or give this one another database`,
      );
    }
    for (const migration of ours) {
      const before = done.find(({ number }) => number === migration.number);
      if (before === undefined) {
        await session.query({ text: migration.sql });
        const { number, name, checksum } = migration;
        await session.query({ text: 'insert into starling.migrations values ($1, $2, $3)', values: [number, name, checksum] });
      } else if (before.checksum !== migration.checksum) {
        throw new Error(
          `migration ${migration.name} is not the one that this database was made with: start the Starling that made it, or give this one another database`,
        );
      }
    }
    await addKept(session, [sessionDetails, sessionApps, ...kept]);
    if (newest < known) await giveToOwner(session, 'starling');
  });
}

async function addKept(session: Session, kept: readonly StateTableSql[]): Promise<void> {
  await session.query({ text: 'create table if not exists starling.additions (name text primary key, schema text not null)' });
  // A schema that somebody has dropped is made again.
  const done = await session.query<{ name: string }>({
    text: 'select name from starling.additions where to_regnamespace(schema) is not null',
  });
  for (const { name, schema, sql } of kept) {
    if (done.some((addition) => addition.name === name)) continue;
    await session.query({ text: sql });
    await session.query({ text: 'insert into starling.additions values ($1, $2) on conflict do nothing', values: [name, schema] });
    await giveToOwner(session, schema);
  }
}

async function readMigrations(): Promise<{ number: number; name: string; checksum: string; sql: string }[]> {
  const names = (await readdir(folder)).filter((name) => name.endsWith('.sql')).toSorted();
  return Promise.all(
    names.map(async (name) => {
      const sql = await readFile(new URL(name, folder), 'utf8');
      return { number: Number.parseInt(name, 10), name, checksum: createHash('sha256').update(sql).digest('hex'), sql };
    }),
  );
}
