import { createHash } from 'node:crypto';
import { readFile, readdir } from 'node:fs/promises';
import { versionRowsStart } from './oldest-version.ts';
import { transferOwnership } from './owner.ts';
import type { Database, Queryable } from './postgres/database.ts';

const folder = new URL('./migrations/', import.meta.url);
// Serializes migrations across processes. The value is arbitrary, but must never change.
const advisoryLock = 7_254_113_001;

/**
 * A named migration for state tables, which are not built from the log. Use one for every new state table: older nodes ignore named
 * migrations, but refuse to start after an unknown numbered one.
 * `sql` runs once per `name`. It must only add objects, using `if not exists`, because earlier versions created some without recording it.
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
    -- The log position when the session was created; null for sessions from the first release.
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

const sessionScopes: StateTableSql = {
  name: 'scopes of sessions',
  schema: 'starling',
  sql: 'alter table starling.sessions add column if not exists scopes jsonb',
};

const initialBuilds: StateTableSql = {
  name: 'initial builds of read models',
  schema: 'starling',
  sql: 'alter table starling.checkpoints add column if not exists is_building boolean not null default false',
};

const projectionCandidates: StateTableSql = {
  name: 'candidates for projections',
  schema: 'starling',
  sql: `create table if not exists starling.projection_candidates (
    projection text not null,
    node_id text not null,
    version integer not null,
    weight integer not null,
    available_since timestamptz not null default now(),
    renewed_at timestamptz not null default now(),
    primary key (projection, node_id))`,
};

const engineMigrations = [sessionDetails, sessionApps, initialBuilds, projectionCandidates, sessionScopes];

/**
 * Migrates the shared `starling` schema in one transaction, one process at a time.
 * @throws {Error} if a newer Starling has migrated the database, or an applied migration has a different checksum.
 */
export async function migrateSchema(database: Database, stateTableSql: readonly StateTableSql[] = []): Promise<void> {
  const migrations = await readMigrations();
  // Disable timeouts, because indexing a large table can take a long time.
  await database.transaction({ noTimeout: true }, async (db) => {
    await db.query({ text: 'select pg_advisory_xact_lock($1)', values: [advisoryLock] });
    await db.query({ text: 'create schema if not exists starling' });
    await db.query({
      text: 'create table if not exists starling.migrations (number integer primary key, name text not null, checksum text not null)',
    });
    const applied = await db.query<{ number: number; name: string; checksum: string }>({
      text: 'select * from starling.migrations where number < $1 order by number',
      values: [versionRowsStart],
    });
    const newest = applied.at(-1)?.number ?? 0;
    const known = migrations.at(-1)?.number ?? 0;
    if (newest > known) {
      throw new Error(
        `this database was written by a newer Starling (migration ${newest}, but this version supports up to ${known}): run the newer version, or use a different database`,
      );
    }
    for (const migration of migrations) {
      const before = applied.find(({ number }) => number === migration.number);
      if (before === undefined) {
        await db.query({ text: migration.sql });
        const { number, name, checksum } = migration;
        await db.query({ text: 'insert into starling.migrations values ($1, $2, $3)', values: [number, name, checksum] });
      } else if (before.checksum !== migration.checksum) {
        throw new Error(
          `migration ${migration.name} differs from the one that was applied to this database: run the version of Starling that applied it, or use a different database`,
        );
      }
    }
    await applyStateMigrations(db, [...engineMigrations, ...stateTableSql]);
    if (newest < known) await transferOwnership(db, 'starling');
  });
}

/** Tells from its named migrations whether the newest version that has migrated a database is older or newer than this one. */
export async function compareSchemaVersion(db: Queryable, stateTableSql: readonly StateTableSql[]): Promise<'older' | 'same' | 'newer'> {
  if ((await db.query({ text: `select where to_regclass('starling.additions') is null` })).length > 0) return 'older';
  const applied = await db.query<{ name: string }>({ text: 'select name from starling.additions' });
  const known = new Set([...engineMigrations, ...stateTableSql].map(({ name }) => name));
  if (applied.some(({ name }) => !known.has(name))) return 'newer';
  return applied.length < known.size ? 'older' : 'same';
}

async function applyStateMigrations(db: Queryable, stateTableSql: readonly StateTableSql[]): Promise<void> {
  await db.query({ text: 'create table if not exists starling.additions (name text primary key, schema text not null)' });
  // If a schema was dropped, its migrations run again.
  const applied = await db.query<{ name: string }>({
    text: 'select name from starling.additions where to_regnamespace(schema) is not null',
  });
  for (const { name, schema, sql } of stateTableSql) {
    if (applied.some((addition) => addition.name === name)) continue;
    await db.query({ text: sql });
    await db.query({ text: 'insert into starling.additions values ($1, $2) on conflict do nothing', values: [name, schema] });
    await transferOwnership(db, schema);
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
