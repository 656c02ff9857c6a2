import { limits } from '../../../config/limits.ts';
import type { UserId } from '../../../events/ids.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import type { RowMigration } from '../../model/row-migration/row-migration.ts';
import { sendMigrationCommand } from '../../model/row-migration/send-migration-command.ts';
import type { TrackerDefinition } from './events.ts';

const milliseconds = (time: string) => `floor(extract(epoch from ${time}) * 1000)::float8`;

export const trackersMigration: RowMigration = {
  description: 'trackers',
  selectKeys: 'select owner as key from trackers.trackers where not in_log',
  async record(services, owner) {
    const rows = await services.database.query<TrackerDefinition & { stoppedAt: number | null }>({
      text: `select id as "trackerId", track, type as source, nullif(name, '') as endpoint,
          ${milliseconds('launched_at')} as "launchedAt", ${milliseconds('stopped_at')} as "stoppedAt"
        from trackers.trackers where owner = $1 and not in_log order by number`,
      values: [owner],
    });
    for (const { stoppedAt, ...tracker } of rows)
      await sendMigrationCommand(services, owner, { type: 'MigrateTracker', tracker, stoppedAt, byOperator: true }, tracker.trackerId);
  },
  clear: 'update trackers.trackers set in_log = true where owner = any($1) and not in_log',
};

/** Enforces the limit in place of the actor. The result holds until the end of the transaction. */
export async function canLaunchAsRow(db: Queryable, owner: UserId): Promise<boolean> {
  await db.query({ text: 'select pg_advisory_xact_lock(hashtext($1))', values: [`trackers ${owner}`] });
  const running = await db.query({ text: 'select from trackers.trackers where owner = $1 and stopped_at is null', values: [owner] });
  return running.length < limits.trackersPerUserMax;
}
