import type { UserId } from '../../../events/ids.ts';
import type { Database } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { TrackerDefinition } from './events.ts';
import type { Source, SourceRef } from './message.ts';
import { startCollecting, stopCollecting } from './progress.ts';

/** The worker has to renew its leases between two calls. */
const trackersPerCall = 200;

const selectOutdated = `select defined.id as "trackerId", user_id as owner, defined.track::json, source, endpoint,
    defined.launched_at::float8 as "launchedAt", defined.stopped_at::float8 as "stoppedAt"
  from ${live}.tracker_definitions defined left join trackers.trackers progress using (id)
  where progress.id is null or (defined.stopped_at is not null and progress.stopped_at is null)
  order by place limit ${trackersPerCall}`;

/** Starts and stops trackers whose rows are behind the log. A tracker that has lost its row collects from now on. */
export async function reconcileTrackers(database: Database, findSource: (ref: SourceRef) => Source | undefined): Promise<void> {
  if ((await database.query({ text: `select where to_regclass('${live}.tracker_definitions') is null` })).length > 0) return;
  for (const tracker of await database.query<TrackerDefinition & { owner: UserId; stoppedAt: number | null }>({ text: selectOutdated })) {
    const { trackerId, source, endpoint, stoppedAt } = tracker;
    const cursor = (await findSource({ type: source, name: endpoint })?.now()) ?? null;
    await database.transaction({}, async (db) => {
      await startCollecting(db, { ...tracker, commandId: trackerId }, cursor);
      if (stoppedAt !== null) await stopCollecting(db, trackerId, stoppedAt);
    });
  }
}
