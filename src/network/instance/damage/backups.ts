import type { EventLog } from '../../../events/event-log.ts';
import type { Clock } from '../../../platform/clock.ts';
import type { StateTableSql } from '../../../projections/migrate-schema.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { isMissingTable } from '../../../projections/postgres/failures.ts';
import { readContinuousBackup, type ContinuousBackupStatus } from '../continuous-backup/status.ts';

export const soundBackupTable: StateTableSql = {
  name: 'last sound backup',
  schema: 'starling',
  // A recovered system has another log id, so the backups of its original do not count for it.
  sql: 'create table if not exists starling.sound_backup (log_id text primary key, created_at timestamptz not null)',
};

export interface BackupStatus {
  /** The newest backup without damage has everything up to this time, in ISO 8601. Null if there is none. */
  readonly soundAt: string | null;
  readonly ageSeconds: number | null;
  readonly continuous: ContinuousBackupStatus | null;
}

export async function recordSoundBackup(db: Queryable, log: Pick<EventLog, 'id'>, createdAt: string): Promise<void> {
  const text = 'insert into starling.sound_backup values ($1, $2) on conflict (log_id) do update set created_at = $2';
  await db.query({ text, values: [log.id, createdAt] });
}

export async function readBackupStatus(
  db: Queryable,
  log: Pick<EventLog, 'id' | 'tail' | 'commitAt'>,
  clock: Clock,
): Promise<BackupStatus> {
  const text = 'select (extract(epoch from created_at) * 1000)::float8 as time from starling.sound_backup where log_id = $1';
  const [file] = await db
    .query<{ time: number }>({ text, values: [log.id] })
    // The database of an older release lacks the table.
    .catch((error: unknown) => (isMissingTable(error) ? [] : Promise.reject(error)));
  const continuous = await readContinuousBackup(db, log, clock);
  const time = Math.max(file?.time ?? 0, continuous?.soundAt ? Date.parse(continuous.soundAt) : 0);
  if (time === 0) return { soundAt: null, ageSeconds: null, continuous };
  return { soundAt: new Date(time).toISOString(), ageSeconds: Math.max(0, clock.now() - time) / 1000, continuous };
}
