import type { UserId } from '../../../events/ids.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import type { TrackerDefinition } from './events.ts';

// A source's reader works from the rows of `trackers.trackers`, because a tracker has to start and stop between two batches of messages.
// The gateway updates the row after appending the event. If it crashes in between, or the database is lost, `reconcile.ts` does.

export interface NewTracker extends TrackerDefinition {
  readonly owner: UserId;
  readonly commandId: string;
}

/** Must run in a transaction. Idempotent. `cursor` is where to start reading if the source has no running tracker. */
export async function startCollecting(db: Queryable, tracker: NewTracker, cursor: string | null): Promise<void> {
  const { trackerId, owner, commandId, track, launchedAt } = tracker;
  const sourceKey = [tracker.source, tracker.endpoint ?? ''];
  await db.query({ text: 'insert into trackers.sources (type, name) values ($1, $2) on conflict do nothing', values: sourceKey });
  // The source's reader waits for this row lock and then reloads its trackers, so the new tracker misses nothing.
  await db.query({ text: 'update trackers.sources set version = version + 1 where type = $1 and name = $2', values: sourceKey });
  await db.query({
    text: `update trackers.sources set cursor = $3 where type = $1 and name = $2
      and not exists (select from trackers.trackers where type = $1 and name = $2 and stopped_at is null)`,
    values: [...sourceKey, cursor],
  });
  await db.query({
    text: `insert into trackers.trackers (id, owner, command_id, track, launched_at, in_log, type, name, seen_from, dropped_from)
      select $3, $4, $5, $6, $7, true, type, name, seen, dropped from trackers.sources where type = $1 and name = $2
      on conflict do nothing`,
    values: [...sourceKey, trackerId, owner, commandId, track, new Date(launchedAt).toISOString()],
  });
}

/** Must run in a transaction. Idempotent. */
export async function stopCollecting(db: Queryable, trackerId: string, stoppedAt: number): Promise<void> {
  // The source is locked before the tracker, in the same order as its reader does.
  await db.query({
    text: `update trackers.sources set version = version + 1
      where (type, name) in (select type, name from trackers.trackers where id = $1 and stopped_at is null)`,
    values: [trackerId],
  });
  await db.query({
    text: `update trackers.trackers tracker set stopped_at = $2, seen_to = source.seen, dropped_to = source.dropped from trackers.sources source
      where id = $1 and stopped_at is null and (source.type, source.name) = (tracker.type, tracker.name)`,
    values: [trackerId, new Date(stoppedAt).toISOString()],
  });
}
