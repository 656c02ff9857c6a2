import type { LogId, UserId } from '../../events/ids.ts';
import { placeText } from '../../events/position.ts';
import type { Position } from '../../events/position.ts';
import { readPage } from '../../projections/pages.ts';
import type { List, PageRange } from '../../projections/pages.ts';
import type { Session } from '../../projections/postgres/database.ts';
import type { UserSql } from '../blocks/hidden.ts';
import { live } from '../live-schema.ts';
import { entryRows } from '../rows.ts';
import { afterCursor, idsOf, readHandOver } from '../timelines/hand-over.ts';
import { entriesOfOwners, homeWith } from '../timelines/home.ts';
import type { ListId } from './events.ts';
import { membersOf } from './queries.ts';

// A list has the rules of a home whose viewer knows the members alone. `$4` is the list.

const listWith = (viewer: UserSql) => homeWith(viewer, `select member_id as id ${membersOf(viewer, '$4')}`);

const timeline: List = {
  name: 'list-timeline',
  schema: live,
  with: `${listWith('$3')},`,
  entries: (condition) => entriesOfOwners('$3', condition),
  page: ({ condition, order, limit }) => `${entriesOfOwners('$3', condition)} order by place ${order} limit ${limit}`,
};

export function readListTimeline(session: Session, logId: LogId, viewer: UserId, list: ListId, range: PageRange) {
  return readPage(session, logId, timeline, entryRows, range, [viewer, list]);
}

const missed = {
  name: 'list-hand-over',
  with: listWith('$1'),
  entries: `${entriesOfOwners('$1', afterCursor)} order by place limit $3`,
  more: `, (select string_agg(id::text, ',') from known) as members`,
};

export async function readListHandOver(session: Session, logId: LogId, viewer: UserId, list: ListId, after: Position, limit: number) {
  const values = [viewer, placeText(after), limit + 1, list];
  const { handOver, more } = await readHandOver<{ members: string | null }>(session, logId, missed, values);
  return { ...handOver, members: idsOf(more?.members) };
}
