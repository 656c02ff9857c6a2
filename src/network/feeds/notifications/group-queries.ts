import { limits } from '../../../config/limits.ts';
import type { LogId, UserId } from '../../../events/ids.ts';
import { positionOrNull, shifted, unpackPosition, type Position } from '../../../events/position.ts';
import { boundsOf, type PageRange } from '../../../projections/pages.ts';
import { plainArray, type Queryable } from '../../../projections/postgres/database.ts';
import { hadLeftThread } from '../../content/threads/rules.ts';
import { live } from '../../model/sql/live-schema.ts';
import { userColumns, userRow, type UserColumns } from '../../model/rows/user-row.ts';
import { blocksDomainOf, hiddenFrom, isInactive, isMutedOrBlocked } from '../../visibility/accounts-sql.ts';
import { isShutOutOfChannel } from '../../visibility/sql.ts';
import {
  filterParameters,
  filterValues,
  groupKeySql,
  groupPeriodMs,
  keyOfGroup,
  withoutCleared,
  type NotificationFilter,
  type ReactionGroup,
} from './filter.ts';
import type { Notification } from './notification.ts';
import { passesRulesOfActor } from './rules-sql.ts';
import { selectStored } from './stored.ts';

export type Bounds = Pick<PageRange, 'after' | 'before'>;

export interface GroupSummary {
  /** The members on the page, and those that are older. */
  readonly count: number;
  /** The newest of them, newest first. */
  readonly sample: readonly Notification[];
  readonly oldestOnPage: Position | null;
}

/** The same as in Mastodon. */
const sampleSize = 8;

interface Columns extends UserColumns {
  readonly key: string;
  readonly place: string;
  readonly notified_at: string;
  readonly members: string;
  readonly oldest: string | null;
}

/** A summary examines thousands of rows, so it reads the hidden users only once, and a row's post only if that can matter. */
const isActorHidden = `(${isMutedOrBlocked('event.actor')} or ${isInactive('event.actor')} or ${blocksDomainOf('$3', 'event.actor')})`;
const isPostHidden = `(event.post_id is not null and (exists (select from ${live}.channels) and ${isShutOutOfChannel('$3', 'event.post_id')}
  or event.post_id in (select id from ${live}.hidden_post_ids where author_id = $3)
  or exists (select from ${live}.left_threads where user_id = $3) and ${hadLeftThread('$3', 'event.post_id', 'event.place')}))`;

/**
 * `$10` has the groups' keys, and `$11` is the start of their first period. For each kind, at most `$12` rows are examined, which are newer
 * than the position `$13`.
 */
const summarySql = `with ${hiddenFrom('$3')}, members as (
    select place, actor, notified_at, ${groupKeySql} as key from unnest($4::text[]) wanted (wanted_kind) cross join lateral (
      ${selectStored('$3')} and kind = wanted_kind and not is_channel_reply and place < $1 and place > greatest($13::bigint, (
        select place from (select place, notified_at from ${live}.notifications
          where recipient = $3 and kind = wanted_kind and not is_channel_reply and place < $1 order by place desc limit $12::int) recent
        where notified_at < $11 and place <= $2 limit 1))
      order by place desc limit $12::int) event
    where (${groupKeySql} = any($10::text[]) and ${passesRulesOfActor('$3', filterParameters, isActorHidden)} and not ${isPostHidden}) is true)
  select key, sampled.place, notified_at, members, oldest, actor.* from (
    select *, row_number() over (whole order by place desc) as number, count(*) over whole as members,
      min(place) filter (where place > $2) over whole as oldest
    from members window whole as (partition by key)) sampled
  cross join lateral (select ${userColumns} from ${live}.users where id = sampled.actor offset 0) actor
  where number <= ${sampleSize} order by sampled.place desc`;

/** Returns one summary per group, or undefined if the recipient can see no member that is older than `page.after`. */
export async function summarizeGroups(
  db: Queryable,
  logId: LogId,
  recipient: UserId,
  groups: readonly ReactionGroup[],
  page: Bounds,
  filter: NotificationFilter,
): Promise<(GroupSummary | undefined)[]> {
  if (groups.length === 0) return [];
  const kinds = groups.map(({ kind }) => kind).filter((kind) => filter.kinds?.includes(kind) ?? true);
  const since = Math.min(...groups.map(({ period }) => period)) * groupPeriodMs;
  const keys = plainArray(groups.map(keyOfGroup));
  const examinedMax = 2 * limits.notificationsScannedMax;
  const [, cleared] = boundsOf(withoutCleared<Bounds>({}, filter));
  const found = await db.query<Columns>({
    name: 'notification-groups',
    text: summarySql,
    values: [...boundsOf(page), recipient, ...Object.values(filterValues({ ...filter, kinds })), keys, since, examinedMax, cleared],
  });
  return groups.map((group) => {
    const { kind, postId } = group;
    const rows = found.filter(({ key }) => key === keyOfGroup(group));
    const sample = rows.map((row) => ({
      recipient,
      kind,
      actor: userRow(row),
      postId,
      createdAt: Number(row.notified_at),
      position: unpackPosition(logId, row.place),
    }));
    return rows[0] && { count: Number(rows[0].members), sample, oldestOnPage: positionOrNull(logId, rows[0].oldest) };
  });
}

/**
 * A read that skips groups still passes over their members. This returns the exclusive bound that keeps it to
 * `limits.notificationsScannedMax` of each kind, or null if the range has no more than that.
 */
export async function findSkippingBound(
  db: Queryable,
  logId: LogId,
  recipient: UserId,
  kinds: readonly ReactionGroup['kind'][],
  range: PageRange,
): Promise<Position | null> {
  const [nearest, order] = range.take === 'first' ? ['max', 'desc'] : ['min', 'asc'];
  const [found] = await db.query<{ place: string | null }>({
    name: `notification-bound ${order}`,
    text: `select ${nearest}(place) as place from unnest($4::text[]) wanted (kind) cross join lateral (select place from ${live}.notifications
      where recipient = $3 and kind = wanted.kind and not is_channel_reply and place < $1 and place > $2 order by place ${order} offset $5::int limit 1) last`,
    values: [...boundsOf(range), recipient, plainArray(kinds), limits.notificationsScannedMax],
  });
  return positionOrNull(logId, found!.place);
}

/** Returns the bounds around all members of a group, including hidden ones. Undefined if it has none. */
export async function findGroupBounds(
  db: Queryable,
  logId: LogId,
  recipient: UserId,
  group: ReactionGroup,
): Promise<Required<Bounds> | undefined> {
  const [found] = await db.query<Record<'oldest' | 'newest', string | null>>({
    text: `select min(place) as oldest, max(place) as newest from (select place from ${live}.notifications
      where recipient = $1 and kind = $2 and not is_channel_reply and ${group.postId ? 'about = $3' : '$3::uuid is null'} and notified_at / ${groupPeriodMs} = $4
        and not undone offset 0) members`,
    values: [recipient, group.kind, group.postId, group.period],
  });
  const [oldest, newest] = [positionOrNull(logId, found!.oldest), positionOrNull(logId, found!.newest)];
  return oldest && newest ? { after: shifted(newest, 1), before: shifted(oldest, -1) } : undefined;
}
