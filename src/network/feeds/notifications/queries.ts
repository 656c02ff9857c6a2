import type { LogId, UserId } from '../../../events/ids.ts';
import type { PostId } from '../../model/post-id.ts';
import { positionParameter, unpackPosition, positionOrNull } from '../../../events/position.ts';
import type { Position } from '../../../events/position.ts';
import { readPage } from '../../../projections/pages.ts';
import type { Page, PageRange, Rows } from '../../../projections/pages.ts';
import { plainArray, textArray } from '../../../projections/postgres/database.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { hiddenFrom, isHidden } from '../../visibility/accounts-sql.ts';
import { userColumns, userRow } from '../../model/user-row.ts';
import type { UserColumns } from '../../model/user-row.ts';
import { live } from '../../model/live-schema.ts';
import type { NotificationKind, NotificationRow, NotificationList } from './notification.ts';
import { notificationsSql, notificationList } from './list-sql.ts';

/** Identifies a notification. An event notifies each user at most once. */
export interface NotificationKey {
  readonly recipient: UserId;
  readonly position: Position;
}

export interface NotificationsAsOf {
  readonly position: Position | null;
  readonly notifications: readonly (NotificationRow | null)[];
}

interface Columns extends UserColumns {
  readonly kind: NotificationKind;
  readonly recipient: UserId;
  readonly notified_post: PostId | null;
  readonly notified_at: string;
}

const columnsOf = (recipient: string): string => `
  page.place, page.kind, ${recipient} as recipient, page.post_id as notified_post, page.notified_at, ${userColumns}`;

const rows: Rows<Columns, NotificationRow> = {
  columns: columnsOf('$3::uuid'),
  from: `join ${live}.users on users.id = page.actor`,
  toRow: (logId, found) => ({
    recipient: found.recipient,
    kind: found.kind,
    actor: userRow(found),
    postId: found.notified_post,
    createdAt: Number(found.notified_at),
    position: unpackPosition(logId, found.place),
  }),
};

export function readNotifications(
  db: Queryable,
  logId: LogId,
  recipient: UserId,
  range: PageRange,
  list: NotificationList = 'ALL',
  exceptGroups: readonly string[] = [],
): Promise<Page<NotificationRow>> {
  return readPage(db, logId, notificationList(list, '$4'), rows, range, [recipient, textArray(exceptGroups)]);
}

/** Returns one result per key, with null if the notification does not exist or is hidden from its recipient. */
export async function findNotifications(db: Queryable, logId: LogId, keys: readonly NotificationKey[]): Promise<NotificationsAsOf> {
  const found = await db.query<{ read_at: string | null } & ((Columns & { number: string; place: string }) | { number: null })>({
    name: 'notifications-at',
    text: `
      select always.read_at, rows.*
      from (select (select place from starling.checkpoints where projection = '${live}') as read_at) always
      left join (
        select wanted.number, ${columnsOf('wanted.recipient')}
        from unnest($1::uuid[], $2::bigint[]) with ordinality as wanted (recipient, place, number)
        cross join lateral (${notificationsSql('ALL', 'wanted.recipient', (other) => isHidden('wanted.recipient', other), 'place = wanted.place')}) page
        join ${live}.users on users.id = page.actor
      ) rows on true`,
    values: [plainArray(keys.map(({ recipient }) => recipient)), plainArray(keys.map(({ position }) => positionParameter(position)))],
  });
  const notifications = keys.map((): NotificationRow | null => null);
  for (const columns of found) if (columns.number !== null) notifications[Number(columns.number) - 1] = rows.toRow(logId, columns);
  return { position: positionOrNull(logId, found[0]?.read_at ?? null), notifications };
}

/** Counts the notifications after a position, up to `max`. */
export async function countNotifications(
  db: Queryable,
  recipient: UserId,
  after: Position | null,
  max: number,
  list: NotificationList = 'ALL',
): Promise<number> {
  const [found] = await db.query<{ count: string }>({
    name: `count-notifications ${list}`,
    text: `with ${hiddenFrom('$3')} select count(*) as count from (${notificationList(list).entries('place > $1 order by place limit $2')}) counted`,
    values: [after === null ? '-1' : positionParameter(after), max, recipient],
  });
  return Number(found?.count ?? 0);
}
