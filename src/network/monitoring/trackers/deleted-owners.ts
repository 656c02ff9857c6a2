import type { Database } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';

/** A tracker can have millions of messages. Deleting them in batches avoids blocking other work. */
const messagesPerStep = 10_000;

/** Stops and deletes the trackers of deleted accounts, with their messages. After a crash, the next run finishes the job. */
export async function deleteOrphanedTrackers(database: Database): Promise<void> {
  const tables = ['trackers.trackers', `${live}.absences`];
  const [existing] = await database.query<{ all: boolean }>({
    text: 'select bool_and(to_regclass(name) is not null) as all from unnest($1::text[]) name',
    values: [tables],
  });
  if (!existing?.all) return;
  const trackers = await database.query<{ id: string }>({
    text: `select id from trackers.trackers
      where exists (select from ${live}.absences where user_id = owner and state <> 'suspended')`,
  });
  if (trackers.length === 0) return;
  const ids = [trackers.map(({ id }) => id)];
  await database.transaction({}, async (db) => {
    // Bumping the version makes each source's reader reload its trackers.
    await db.query({
      text: `update trackers.sources set version = version + 1
        where (type, name) in (select type, name from trackers.trackers where id = any($1) and stopped_at is null)`,
      values: ids,
    });
    await db.query({ text: 'update trackers.trackers set stopped_at = now() where id = any($1) and stopped_at is null', values: ids });
  });
  const step = `delete from trackers.messages where number in (
    select number from trackers.messages where tracker = any($1) limit ${messagesPerStep}) returning 1`;
  while ((await database.query({ text: step, values: ids })).length > 0);
  await database.query({ text: 'delete from trackers.trackers where id = any($1)', values: ids });
}
