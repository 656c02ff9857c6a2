import type { UnrecordedRows } from '../../model/unrecorded-rows/unrecorded-rows.ts';
import { sendRowCommand } from '../../model/unrecorded-rows/send-command.ts';
import type { TrackerDefinition } from './events.ts';

const milliseconds = (time: string) => `floor(extract(epoch from ${time}) * 1000)::float8`;

export const unrecordedTrackers: UnrecordedRows = {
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
      await sendRowCommand(services, owner, { type: 'MigrateTracker', tracker, stoppedAt, byOperator: true }, tracker.trackerId);
  },
  clear: 'update trackers.trackers set in_log = true where owner = any($1) and not in_log',
};
