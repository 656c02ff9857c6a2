import type { LogId, UserId } from '../../../events/ids.ts';
import type { PostId } from '../../model/post-id.ts';
import { placeText, positionOf, positionOrNull } from '../../../events/position.ts';
import type { Position } from '../../../events/position.ts';
import { readPage } from '../../../projections/pages.ts';
import type { List, Page, PageRange, Rows } from '../../../projections/pages.ts';
import { plainArray, textArray } from '../../../projections/postgres/database.ts';
import type { Session } from '../../../projections/postgres/database.ts';
import { doesFollow, hiddenFrom, isMutedOrBlocked, isInactive, isHidden, isLimited } from '../../visibility/accounts-sql.ts';
import type { UserSql } from '../../visibility/accounts-sql.ts';
import { userColumns, userRow } from '../../model/user-row.ts';
import type { UserColumns, UserRow } from '../../model/user-row.ts';
import { live } from '../../model/live-schema.ts';
import { isNotificationSuppressed } from '../../content/threads/rules.ts';
import { Edge } from '../../../gateway/connections.ts';
import { hasMutedWord } from '../../graph/filters/queries.ts';
import { hasRequested } from '../../graph/follow-requests/queries.ts';
import { isInAudience, isMeantFor } from '../../visibility/sql.ts';
import { hasChosen } from '../../identity/privacy/table.ts';
import { isRenewedRequest } from './repeated-requests.ts';

export type NotificationKind =
  | 'FOLLOW'
  | 'FOLLOW_REQUEST'
  | 'MENTION'
  | 'REPLY'
  | 'CONVERSATION'
  | 'REPOST'
  | 'LIKE'
  | 'QUOTE'
  | 'EDIT'
  | 'POLL';

export interface NotificationRow {
  readonly recipient: UserId;
  readonly kind: NotificationKind;
  readonly actor: UserRow;
  /** What it is about; null for a follow. */
  readonly postId: PostId | null;
  readonly createdAt: number;
  readonly position: Position;
}

/** One user may be told of the event at a position. */
export interface MaybeNotified {
  readonly recipient: UserId;
  readonly position: Position;
}

export interface NotificationsAsOf {
  readonly position: Position | null;
  readonly notifications: readonly (NotificationRow | null)[];
}

/** `ALL` and `MENTIONS` are without `STRANGERS` for who keeps those apart. */
export type NotificationList = 'ALL' | 'MENTIONS' | 'STRANGERS';

/** SQL of a boolean: does what the actor does belong into this list? Only followers hear of who is limited. */
function belongs(list: NotificationList, recipient: UserSql, actor: UserSql): string {
  if (list === 'STRANGERS') return `not (${doesFollow(recipient, actor)} or ${isLimited(actor)})`;
  return `(not (${hasChosen(recipient, 'strangersApart')} or ${isLimited(actor)}) or ${doesFollow(recipient, actor)})`;
}

/** The post of the other kinds is the recipient's own. */
const isWritten = `kind not in ('FOLLOW', 'LIKE', 'REPOST')`;

/**
 * What others did that concerns the recipient, and where the recipient is mentioned. `recipient`: SQL of a user's id. `hides`: SQL of a boolean, for SQL of
 * another user's.
 */
const events = (
  list: NotificationList,
  recipient: UserSql,
  hides: (other: UserSql) => string,
  condition: string,
  exceptGroups?: string,
): string => `
  select * from (
    (select place, case when kind = 'FOLLOW' and ${hasRequested('notifications.actor', recipient)} then 'FOLLOW_REQUEST' else kind end as kind,
        actor, case kind when 'FOLLOW' then null else about end as post_id, notified_at from ${live}.notifications
      where recipient = ${recipient} and not undone and not ${hides('notifications.actor')}
        and ${belongs(list, recipient, 'notifications.actor')} ${list === 'MENTIONS' ? `and ${isWritten}` : ''}
        and (kind <> 'FOLLOW' or not exists (select from ${live}.follow_requests request
          where (request.follower, request.followee) = (notifications.actor, ${recipient}) and ${isRenewedRequest} offset 0))
        ${exceptGroups ? `and kind || '-' || about <> all(${exceptGroups}::text[])` : ''}
        and (not ${isWritten} or (select ${isInAudience(recipient, 'told')} from ${live}.posts told where told.id = notifications.about) is not false)
        and not (${isWritten} and ${hasMutedWord(recipient, 'notifications.about')})
        and not ${isNotificationSuppressed(recipient, 'notifications.kind', 'notifications.about', 'notifications.place')} and ${condition})
    union all
    (select mentions.place, 'MENTION', posts.author_id, posts.id,
        coalesce((select edited_at from ${live}.post_edits where post_edits.place = mentions.place), posts.created_at)
      from (select place, post_id from ${live}.mentions
        where handle = (select handle from ${live}.users where id = ${recipient}) and not silent
          and not exists (select from ${live}.notifications quoted where (quoted.recipient, quoted.place) = (${recipient}, mentions.place) offset 0)
          -- Not in one's own post; and an answer that also mentions its receiver is an answer.
          and exists (select from ${live}.posts where posts.id = post_id and author_id <> ${recipient}
            and parent_author_id is distinct from ${recipient} and not ${hides('posts.author_id')}
            and ${belongs(list, recipient, 'posts.author_id')} and not ${hasMutedWord(recipient, 'posts.id')}
            and not ${isNotificationSuppressed(recipient, "'MENTION'", 'posts.id', 'mentions.place')})
          and ${condition}) mentions
      join ${live}.posts on posts.id = mentions.post_id)
    ${list === 'MENTIONS' ? '' : `union all (${renewedRequests(list, recipient, hides)} and ${condition})`}
    ${list === 'ALL' ? `union all (${newsFor(recipient, hides)} and ${condition})` : ''}
  ) events where ${condition}`;

/** The recipient took part, so it is never a stranger's. Once for each post (or rewording of a poll), and an edit that mentions the recipient is a mention. */
const newsFor = (recipient: UserSql, hides: (other: UserSql) => string): string => `
  select place, kind, actor, post_id, notified_at from ${live}.post_news news
  where news.recipient = ${recipient} and not ${hides('news.actor')} and not ${hasMutedWord(recipient, 'news.post_id')}
    and (select ${isMeantFor(recipient)} from ${live}.posts where posts.id = news.post_id)
    and not exists (select from ${live}.post_news first where (first.post_id, first.recipient, first.kind) = (news.post_id, news.recipient, news.kind)
      and (first.place, first.cause) < (news.place, news.cause) and news.cause not like '#%' offset 0)
    and not exists (select from ${live}.mentions join ${live}.users using (handle)
      where (mentions.post_id, mentions.place, users.id) = (news.post_id, news.place, news.recipient) offset 0)`;

const renewedRequests = (list: NotificationList, recipient: UserSql, hides: (other: UserSql) => string): string => `
  select place, 'FOLLOW_REQUEST', follower, null::uuid, followed_at from ${live}.follow_requests request
  where request.followee = ${recipient} and ${isRenewedRequest}
    and not ${hides('request.follower')} and ${belongs(list, recipient, 'request.follower')}`;

/** Of the recipient `$3`. */
const listOf = (list: NotificationList, exceptGroups?: '$4'): List => ({
  name: `notifications ${list}`,
  schema: live,
  with: `${hiddenFrom('$3')},`,
  entries: (condition) => events(list, '$3', (other) => `(${isMutedOrBlocked(other)} or ${isInactive(other)})`, condition, exceptGroups),
});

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
    position: positionOf(logId, found.place),
  }),
};

export function readNotifications(
  session: Session,
  logId: LogId,
  recipient: UserId,
  range: PageRange,
  list: NotificationList = 'ALL',
  exceptGroups: readonly string[] = [],
): Promise<Page<NotificationRow>> {
  return readPage(session, logId, listOf(list, '$4'), rows, range, [recipient, textArray(exceptGroups)]);
}

/** What the lists of some recipients have at some positions. */
export async function findNotifications(session: Session, logId: LogId, wanted: readonly MaybeNotified[]): Promise<NotificationsAsOf> {
  const found = await session.query<{ read_at: string | null } & ((Columns & { number: string; place: string }) | { number: null })>({
    name: 'notifications-at',
    text: `
      select always.read_at, rows.*
      from (select (select place from starling.checkpoints where projection = '${live}') as read_at) always
      left join (
        select wanted.number, ${columnsOf('wanted.recipient')}
        from unnest($1::uuid[], $2::bigint[]) with ordinality as wanted (recipient, place, number)
        cross join lateral (${events('ALL', 'wanted.recipient', (other) => isHidden('wanted.recipient', other), 'place = wanted.place')}) page
        join ${live}.users on users.id = page.actor
      ) rows on true`,
    values: [plainArray(wanted.map(({ recipient }) => recipient)), plainArray(wanted.map(({ position }) => placeText(position)))],
  });
  const told = wanted.map((): NotificationRow | null => null);
  for (const columns of found) if (columns.number !== null) told[Number(columns.number) - 1] = rows.toRow(logId, columns);
  return { position: positionOrNull(logId, found[0]?.read_at ?? null), notifications: told };
}

/** How many came after a position; no more than `max` are counted. */
export async function countNotifications(
  session: Session,
  recipient: UserId,
  after: Position | null,
  max: number,
  list: NotificationList = 'ALL',
): Promise<number> {
  const [found] = await session.query<{ count: string }>({
    name: `count-notifications ${list}`,
    text: `with ${hiddenFrom('$3')} select count(*) as count from (${listOf(list).entries('place > $1 order by place limit $2')}) counted`,
    values: [after === null ? '-1' : placeText(after), max, recipient],
  });
  return Number(found?.count ?? 0);
}

/** The same from a query and from a push. */
export function notificationEdge(row: NotificationRow): Edge<NotificationRow> {
  return new Edge('notifications', row.position, row.actor.id, row);
}
