import { limits } from '../../../config/limits.ts';
import type { UserId } from '../../../events/ids.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';
import { sharedStatement } from '../../model/sql/shared-statement.ts';
import type { AnnouncementId } from './events.ts';

/** Times are in milliseconds since the epoch. */
export interface Announcement {
  readonly id: AnnouncementId;
  /** The packed log position at which it was published. */
  readonly place: string;
  readonly revision: number;
  readonly text: string;
  readonly publishedAt: number;
  readonly updatedAt: number;
  readonly endsAt: number | null;
  readonly removed: boolean;
  readonly viewerDismissed: boolean;
}

const selectFor = (viewer: string): string => `select id, place, revision, text, removed,
    published_at::float8 as "publishedAt", saved_at::float8 as "updatedAt", ends_at::float8 as "endsAt",
    exists (select from ${live}.announcement_dismissals where (user_id, announcement_id) = (${viewer}, id)) as "viewerDismissed"
  from ${live}.announcements`;

/** After a change, every open page reads this at the same moment. */
const readShared = sharedStatement<Announcement, 'times'>(
  'announcements',
  ['times'],
  `${selectFor('asked.viewer')} where not removed and (ends_at is null or ends_at > (asked.times::bigint[])[1]) order by place desc`,
);

export function readCurrentAnnouncements(db: Queryable, viewer: UserId, now: number): Promise<Announcement[]> {
  return readShared(db, { viewer, times: [Math.floor(now)] });
}

export function readEndedAnnouncements(db: Queryable, viewer: UserId, now: number): Promise<Announcement[]> {
  return db.query({
    text: `${selectFor('$1')} where not removed and ends_at <= $2 order by ends_at desc limit ${limits.pageSizeMax}`,
    values: [viewer, Math.floor(now)],
  });
}

/** Also finds an announcement that has ended or was removed. */
export async function findAnnouncement(db: Queryable, viewer: UserId, id: AnnouncementId): Promise<Announcement | undefined> {
  return (await db.query<Announcement>({ text: `${selectFor('$1')} where id = $2`, values: [viewer, id] }))[0];
}
