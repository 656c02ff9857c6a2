import { limits } from '../../../config/limits.ts';
import type { UserId } from '../../../events/ids.ts';
import type { Logger } from '../../../platform/logger.ts';
import { plainArray, type Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';
import { inboxWithMarks, isMuted, isShown, joinMarks } from './states.ts';

// Read markers are not in the log, so no index of the read model can tell which conversations are unread. Instead, a count scans them in
// the order of `inbox.changed`, and saves how far it got and which were unread. The next count rechecks those and continues from there.
//
// A saved scan needs no invalidation and no lock. Markers only move forward, and any event that can make a conversation unread moves it to
// the end of that order.

interface Cursor {
  readonly changed: string;
  readonly id: string;
}

interface Scan extends Cursor {
  readonly source: string;
  readonly unread: readonly string[];
}

interface Checked extends Cursor {
  readonly isNew: boolean;
  /** A `hidden` conversation is unread but does not count. It must be rechecked, because it can reappear without a change to its row. */
  readonly state: 'read' | 'unread' | 'hidden';
}

const rowsPerStep = limits.unreadMessagesMax;

const selectScan = `select current.source::text, coalesce(changed, 0) as changed, coalesce(id, $1) as id, coalesce(unread, '{}')::text[] as unread
  from (select to_regclass('${live}.inbox')::oid as source) current
  left join starling.unread_scans saved on user_id = $1 and requests = $2 and saved.source = current.source
    and changed <= (select place from starling.checkpoints where projection = '${live}')`;

const checkedColumns = `inbox.changed, inbox.id,
  case when marks.read >= inbox.place then 'read' when not ${isMuted('inbox')} and ${isShown} then 'unread' else 'hidden' end as state`;

const selectStep = `select ${checkedColumns}, false as "isNew" from unnest($5::uuid[]) saved (id)
    cross join lateral (select * from ${live}.inbox where (user_id, id) = ($1, saved.id) offset 0) inbox ${joinMarks('inbox')}
    where is_request = $2 and (changed, inbox.id) <= ($3, $4)
  union all (select ${checkedColumns}, true from ${inboxWithMarks}
    where user_id = $1 and is_request = $2 and changed is not null and (changed, id) > ($3, $4) order by changed, id limit ${rowsPerStep})
  order by changed, id`;

const saveScan = `insert into starling.unread_scans values ($1, $2, $3, $4, $5, $6)
  on conflict (user_id, requests) do update set source = $3, changed = $4, id = $5, unread = $6`;

/**
 * Counts the viewer's unread conversations or message requests, up to `limits.unreadMessagesMax`. The scan is saved only if that spares the
 * next one `sparedRowsMin` rows, so most counts write nothing.
 */
export async function countUnread(
  { database, logger }: { readonly database: Queryable; readonly logger: Logger },
  viewer: UserId,
  requests: boolean,
  sparedRowsMin = 8,
): Promise<number> {
  const saved = (await database.query<Scan>({ name: 'unread scan', text: selectScan, values: [viewer, requests] }))[0]!;
  const [unread, counted] = [new Set<string>(), new Set<string>()];
  let cursor: Cursor = saved;
  let [scanned, hasMore] = [0, true];
  while (hasMore && counted.size < limits.unreadMessagesMax) {
    const rows: readonly Checked[] = await database.query<Checked>({
      name: 'unread scan step',
      text: selectStep,
      values: [viewer, requests, cursor.changed, cursor.id, plainArray(scanned === 0 ? saved.unread : [])],
    });
    hasMore = rows.filter(({ isNew }) => isNew).length === rowsPerStep;
    for (const row of rows) {
      // Stopping at the limit bounds the list that is saved.
      if (row.isNew && counted.size >= limits.unreadMessagesMax) break;
      if (row.isNew) [cursor, scanned] = [row, scanned + 1];
      if (row.state !== 'read') unread.add(row.id);
      if (row.state === 'unread') counted.add(row.id);
    }
  }
  if (saved.unread.length + scanned - unread.size >= sparedRowsMin) {
    const values = [viewer, requests, saved.source, cursor.changed, cursor.id, plainArray([...unread])];
    await database
      .query({ name: 'save unread scan', text: saveScan, values })
      .catch((error: unknown) => logger.warn({ err: error }, 'could not cache the unread conversations'));
  }
  return Math.min(counted.size, limits.unreadMessagesMax);
}
