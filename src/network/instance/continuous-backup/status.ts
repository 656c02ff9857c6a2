import { limits } from '../../../config/limits.ts';
import type { EventLog } from '../../../events/event-log.ts';
import type { Clock } from '../../../platform/clock.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import type { BackupProgress, MediaCheck } from './table.ts';

/** Times are in ISO 8601. */
export interface ContinuousBackupStatus {
  /** Without credentials. */
  readonly location: string;
  /** This server's folder in the location. Null until the server has reached it. */
  readonly folder: string | null;
  /** The age of the oldest commit or media file that a restore would lack, or 0. */
  readonly lagSeconds: number;
  /** A restore would have everything up to this time. Null until the first full backup is complete. */
  readonly soundAt: string | null;
  readonly fullBackupAt: string | null;
  readonly stateTablesAt: string | null;
  /** Also set if only single files fail. */
  readonly failure: string | null;
  /** For `starling status`: the failure, a lag that is too long, or damage. */
  readonly warnings: readonly string[];
  /** Advice that does not make the system degraded. */
  readonly notes: readonly string[];
}

type Log = Pick<EventLog, 'id' | 'tail' | 'commitAt'>;

/** Returns null if no continuous backup is configured. The lag comes from the log, so it also grows if the writer has died. */
export async function readContinuousBackup(db: Queryable, log: Log, clock: Pick<Clock, 'now'>): Promise<ContinuousBackupStatus | null> {
  // `status` may look at the database of an earlier version.
  if ((await db.query({ text: `select where to_regclass('starling.continuous_backup') is null` })).length > 0) return null;
  const [row] = await db.query<{ location: string; progress: BackupProgress }>({
    text: 'select location, progress from starling.continuous_backup',
  });
  if (row === undefined) return null;
  const { location, progress } = row;
  const { folder = null, fullBackupAt, stateTablesAt, failure = null, notes = [], warnings = [], mediaCheck } = progress;
  const [missingSince, now] = [await findOldestMissing(progress, log), clock.now()];
  const lagMs = Math.max(0, now - missingSince);
  const state = fullBackupAt ? `is ${Math.round(lagMs / 1000)} seconds behind` : 'has no full backup yet';
  const cause = progress.mediaWaitingSince === missingSince ? ', because it is still copying media' : '';
  // A server that could not begin has not seen what the location has.
  const failing = fullBackupAt === undefined ? `is failing: ${failure}` : `is failing, and ${state}: ${failure}`;
  const warning = failure === null ? lagMs > limits.backupLagWarningMs && `${state}${cause}` : failing;
  return {
    location,
    folder,
    lagSeconds: lagMs / 1000,
    soundAt: toIso(fullBackupAt && now - lagMs),
    fullBackupAt: toIso(fullBackupAt),
    stateTablesAt: toIso(stateTablesAt),
    failure: failure ?? warnings[0] ?? null,
    warnings: [warning, ...warnings, describeDamage(mediaCheck)].flatMap((text) =>
      text ? `the continuous backup to ${location} ${text}` : [],
    ),
    notes: [...notes, ...describeReplacement(mediaCheck, now)],
  };
}

function describeDamage({ damaged = [] }: Partial<MediaCheck> = {}): string | undefined {
  const keys = damaged.map(({ key }) => key).join(', ');
  return keys && `has damaged copies of media whose originals are damaged or missing too (${keys}): run "starling media repair"`;
}

function describeReplacement({ replacedAt = -Infinity }: Partial<MediaCheck> = {}, now: number): string[] {
  if (now - replacedAt > limits.backupMediaCheckDays * 24 * 3_600_000) return [];
  return [`a damaged media file in the continuous backup was replaced at ${toIso(replacedAt)}: check its disk`];
}

async function findOldestMissing({ startedAt, fullBackupAt, copiedCommit = 0, mediaWaitingSince }: BackupProgress, log: Log) {
  if (!fullBackupAt) return startedAt;
  const isCurrent = copiedCommit >= ((await log.tail())?.position.commit ?? 0);
  // The next commit may be damaged, which would be why it was not copied.
  const next = isCurrent ? undefined : await log.commitAt({ logId: log.id, commit: copiedCommit + 1, index: 0 }).catch(() => undefined);
  return Math.min(isCurrent ? Infinity : (next?.time ?? fullBackupAt), mediaWaitingSince ?? Infinity);
}

const toIso = (time: number | null | undefined): string | null => (time ? new Date(time).toISOString() : null);
