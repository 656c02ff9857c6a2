import type { StateTableSql } from '../../../projections/migrate-schema.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import type { MediaKey } from '../../../media/store/media-store.ts';

/** Has one row while a continuous backup is configured. */
export const continuousBackupTable: StateTableSql = {
  name: 'continuous backup',
  schema: 'starling',
  sql: `
create table if not exists starling.continuous_backup (
  single boolean primary key default true check (single),
  location text not null,
  holder text not null,
  lease_ends timestamptz not null,
  progress jsonb not null);`,
};

/** Times are in milliseconds since the epoch. */
export interface BackupProgress {
  /** When the server began to back up to this location. */
  readonly startedAt: number;
  /** The name of this server's series in the location. */
  readonly folder?: string;
  readonly copiedCommit?: number;
  readonly fullBackupAt?: number | null;
  /** When the copy of the state tables was last known to be current. */
  readonly stateTablesAt?: number | null;
  readonly mediaWaitingSince?: number | null;
  readonly sharesDisk?: boolean;
  readonly failure?: string | null;
  /** What the operator should know, although the backup works. */
  readonly notes?: readonly string[];
  /** What makes the system degraded. Each completes a sentence that begins with "the continuous backup". */
  readonly warnings?: readonly string[];
  readonly mediaCheck?: MediaCheck;
}

/** The comparison of copied media with their checksums, which continues after a restart. */
export interface MediaCheck {
  /** The key of the last file that was checked. */
  readonly after: string;
  /** The damaged copies that could not be replaced. */
  readonly damaged: readonly { readonly key: MediaKey; readonly sha256: string; readonly bytes: number; readonly copiedAt: number }[];
  readonly replacedAt?: number;
}

interface Report {
  readonly location: string;
  readonly holder: string;
  /** 0 releases the lease, or takes none. */
  readonly leaseMs: number;
  readonly progress: BackupProgress;
}

/**
 * Takes or renews the lease. Returns false, and saves nothing, if another gateway holds it. Omitted fields keep their values, so that a
 * restart during an outage does not hide the lag.
 */
export async function saveProgress(db: Queryable, { location, holder, leaseMs, progress }: Report): Promise<boolean> {
  const saved = await db.query({
    text: `insert into starling.continuous_backup as saved values (true, $1, $2, now() + $3::float8 * interval '1 ms', $4::jsonb)
      on conflict (single) do update set location = $1, holder = $2, lease_ends = excluded.lease_ends,
        progress = case when saved.location = $1 then saved.progress || ($4::jsonb - 'startedAt') else $4::jsonb end
      where saved.holder = $2 or saved.lease_ends <= now() returning 1`,
    values: [location, holder, leaseMs, JSON.stringify(progress)],
  });
  return saved.length > 0;
}

/** For a server whose backup has been turned off. Returns the former location, unless another gateway is still writing to it. */
export async function forgetProgress(db: Queryable): Promise<string | undefined> {
  const text = 'delete from starling.continuous_backup where lease_ends <= now() returning location';
  return (await db.query<{ location: string }>({ text }))[0]?.location;
}

export async function wasOnOtherDisk(db: Queryable, location: string): Promise<boolean> {
  const text = `select from starling.continuous_backup where location = $1 and progress->>'sharesDisk' = 'false'`;
  return (await db.query({ text, values: [location] })).length > 0;
}

export async function readBackupLocation(db: Queryable): Promise<string | undefined> {
  return (await db.query<{ location: string }>({ text: 'select location from starling.continuous_backup' }))[0]?.location;
}

export async function readProgress(db: Queryable): Promise<BackupProgress | undefined> {
  return (await db.query<{ progress: BackupProgress }>({ text: 'select progress from starling.continuous_backup' }))[0]?.progress;
}
