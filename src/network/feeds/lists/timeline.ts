import type { LogId, UserId } from '../../../events/ids.ts';
import { positionParameter, type Position } from '../../../events/position.ts';
import { readPage, type List, type PageRange } from '../../../projections/pages.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import type { UserSql } from '../../visibility/accounts-sql.ts';
import { live } from '../../model/sql/live-schema.ts';
import { entryRows } from '../../model/rows/entry-row.ts';
import { afterCursor, splitIds, readCatchUp } from '../timelines/subscriptions/queries.ts';
import { ownerEntries, homeCtes, viewerAndFollowees } from '../timelines/home.ts';
import { defaultReplyPolicy, type ListId, type ReplyPolicy } from './events.ts';
import { membersOf } from './queries.ts';

// A list timeline works like the home timeline of a user who follows only the list's members, except that the list's reply policy
// determines which replies appear. `$4` is the list id.

const replyPolicyOf = (viewer: UserSql): string => `(select reply_policy from ${live}.lists where owner_id = ${viewer} and id = $4)`;

/** `isReplyTarget` implements the same rule for subscriptions. */
const replyTargets = (viewer: UserSql): string => `
  select id from known where ${replyPolicyOf(viewer)} = 'list'
  union all select id from (${viewerAndFollowees(viewer)}) followed where ${replyPolicyOf(viewer)} = 'followed'`;

const listCtes = (viewer: UserSql) => homeCtes(viewer, `select member_id as id ${membersOf(viewer, '$4')}`, replyTargets(viewer));

const timeline: List = {
  name: 'list-timeline',
  schema: live,
  with: `${listCtes('$3')},`,
  entries: (condition) => ownerEntries('$3', condition),
  page: ({ condition, order, limit }) => `${ownerEntries('$3', condition)} order by place ${order} limit ${limit}`,
};

export function readListTimeline(db: Queryable, logId: LogId, viewer: UserId, list: ListId, range: PageRange) {
  return readPage(db, logId, timeline, entryRows, range, [viewer, list]);
}

const catchUpQuery = {
  name: 'list-hand-over',
  with: listCtes('$1'),
  entries: `${ownerEntries('$1', afterCursor)} order by place limit $3`,
  more: `, (select string_agg(id::text, ',') from known) as members, ${replyPolicyOf('$1')} as reply_policy`,
};

export async function readListCatchUp(db: Queryable, logId: LogId, viewer: UserId, list: ListId, after: Position, limit: number) {
  const values = [viewer, positionParameter(after), limit + 1, list];
  const { catchUp, more } = await readCatchUp<{ members: string | null; reply_policy: ReplyPolicy | null }>(
    db,
    logId,
    catchUpQuery,
    values,
  );
  return { ...catchUp, members: splitIds(more?.members), replyPolicy: more?.reply_policy ?? defaultReplyPolicy };
}
