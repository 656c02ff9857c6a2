import type { UserId } from '../../../events/ids.ts';
import type { StateTableSql } from '../../../projections/migrate-schema.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import type { FailureCode } from './failures.ts';
import type { ImportReport } from './importer.ts';

// An import is running while it has no outcome and its gateway renews its lease. If the lease ends, it counts as interrupted, and never
// runs again. So nothing has to repair the row after a crash. Leases use PostgreSQL's clock, which all gateways share.

export const importsTable: StateTableSql = {
  name: 'imports',
  schema: 'starling',
  sql: `
create table if not exists starling.imports (
  id uuid primary key default gen_random_uuid(),
  user_id uuid not null,
  -- 'done' or a failure code.
  outcome text,
  report json not null,
  -- What counts toward the daily limits.
  posts integer not null default 0,
  images integer not null default 0,
  started_at timestamptz not null default clock_timestamp(),
  lease_ends timestamptz not null,
  expires_at timestamptz not null default now() + interval '7 days');
create index if not exists imports_of_user on starling.imports (user_id, started_at)`,
};

export type Outcome = 'done' | FailureCode;

export interface ImportRow {
  readonly id: string;
  readonly outcome: Outcome | null;
  readonly report: ImportReport;
  /** Milliseconds since the epoch. */
  readonly startedAt: number;
}

/** `uploading` and `importing` cover the whole site, and the other fields one member's last 24 hours. */
export type Usage = Readonly<Record<'uploading' | 'importing' | 'ownRunning' | 'started' | 'posts' | 'images', number>>;

const newLease = `now() + interval '60 seconds'`;
const isRunning = 'outcome is null and lease_ends > now()';
const isUploading = `(report -> 'progress' ->> 'phase' = 'uploading')`;

export async function findLatestImport(db: Queryable, user: UserId): Promise<ImportRow | undefined> {
  const text = `select id, report, (extract(epoch from started_at) * 1000)::float8 as "startedAt",
      case when not (${isRunning}) then coalesce(outcome, 'interrupted') end as outcome
    from starling.imports where user_id = $1 order by started_at desc limit 1`;
  return (await db.query<ImportRow>({ text, values: [user] }))[0];
}

export async function readUsage(db: Queryable, user: UserId): Promise<Usage> {
  const text = `select (select count(*)::int from starling.imports where ${isRunning} and ${isUploading}) as uploading,
      (select count(*)::int from starling.imports where ${isRunning} and ${isUploading} is not true) as importing,
      (count(*) filter (where ${isRunning}))::int as "ownRunning", count(*)::int as started,
      coalesce(sum(posts), 0)::int as posts, coalesce(sum(images), 0)::int as images
    from starling.imports where user_id = $1 and started_at > now() - interval '24 hours'`;
  return (await db.query<Usage>({ text, values: [user] }))[0]!;
}

/** Makes the gateways start imports one after another. The lock lasts until the transaction ends. */
export async function lockImports(db: Queryable): Promise<void> {
  await db.query({ text: `select pg_advisory_xact_lock(hashtext('starling.imports'))` });
}

export async function insertImport(db: Queryable, user: UserId, report: ImportReport): Promise<string> {
  const text = `insert into starling.imports (user_id, report, lease_ends) values ($1, $2, ${newLease}) returning id`;
  return (await db.query<{ id: string }>({ text, values: [user, JSON.stringify(report)] }))[0]!.id;
}

/** Returns false if the import must stop. */
export async function renewImport(db: Queryable, id: string, report: ImportReport): Promise<boolean> {
  const text = `update starling.imports set report = $2, lease_ends = ${newLease} where id = $1 and ${isRunning} returning id`;
  return (await db.query({ text, values: [id, JSON.stringify(report)] })).length > 0;
}

/** Returns false if the import must stop. */
export async function chargeImport(db: Queryable, id: string, kind: 'posts' | 'images', amount: number): Promise<boolean> {
  const text = `update starling.imports set ${kind} = ${kind} + $2 where id = $1 and ${isRunning} returning id`;
  return (await db.query({ text, values: [id, amount] })).length > 0;
}

export async function finishImport(db: Queryable, id: string, report: ImportReport, outcome: Outcome): Promise<void> {
  const text = 'update starling.imports set report = $2, outcome = coalesce(outcome, $3) where id = $1';
  await db.query({ text, values: [id, JSON.stringify(report), outcome] });
}

export async function markCanceled(db: Queryable, user: UserId): Promise<void> {
  await db.query({ text: `update starling.imports set outcome = 'canceled' where user_id = $1 and ${isRunning}`, values: [user] });
}
