import type { LogId, UserId } from '../../../events/ids.ts';
import { readPage, type Page, type PageRange, type Rows } from '../../../projections/pages.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { LogEntry } from './entry.ts';

/**
 * A step of a revert takes back the last `undoes` actions on its subject. It has reached the row `entry` once the later steps have taken back more
 * actions than came after that row.
 */
const isReverted = `case when exists (select from ${live}.channel_reverts
      where channel_id = entry.channel_id and place > entry.place and manager_id = entry.actor_id and since <= entry.at offset 0)
    then exists (select from (select sum(coalesce(-undoes, 1)) over (order by place) as standing from ${live}.channel_log
      where (channel_id, kind, target_id) = (entry.channel_id, entry.kind, entry.target_id) and place > entry.place) later where standing < 0)
    else false end`;

const rows: Rows<LogEntry, LogEntry> = {
  columns: `place, channel_id as "channelId", at::float8 as "createdAt", kind, target_id as "targetId", user_id as "userId", authority,
    actor_id as "actorId", before, after, ${isReverted} as "isReverted"`,
  from: 'entry',
  toRow: (_, found) => found,
};

/** Checks no permissions. */
export function readLog(db: Queryable, logId: LogId, channelId: UserId, actorId: UserId | null, range: PageRange): Promise<Page<LogEntry>> {
  const [name, filter] = actorId ? ['channel log by actor', 'actor_id = $4'] : ['channel log', 'undoes is null'];
  const entries = (condition: string) => `select * from ${live}.channel_log where channel_id = $3 and ${filter} and ${condition}`;
  return readPage(db, logId, { name, schema: live, entries }, rows, range, actorId ? [channelId, actorId] : [channelId]);
}
