import type { UserId } from '../../../../events/ids.ts';
import { comparePositions, positionParameter, unpackPosition, type Position } from '../../../../events/position.ts';
import { textArray } from '../../../../projections/postgres/database.ts';
import { filterValues } from '../filter.ts';
import { passesFilters, type FilterCheck } from '../new-posts.ts';
import { causeOf, type BareRow } from '../notification.ts';
import { membersOf, sampleSize, selectMembers, type Members } from './members-sql.ts';
import { keyIn, type GroupList } from './scan.ts';

/** A group, with only the members that its recipient can see. Of a thread or a channel, it counts the latest post and the unread ones. */
export interface Summary {
  /** If the group has a newer member than the row that was asked about, this is that row with the member's position, time and actor. */
  readonly latest: BareRow;
  readonly count: number;
  readonly actorCount: number;
  readonly isCountCapped: boolean;
  /** The newest few. */
  readonly actorIds: readonly UserId[];
}

interface Member {
  readonly index: number;
  readonly place: string;
  readonly actor: UserId;
  readonly notified_at: string;
  readonly is_shown: boolean;
  readonly is_read: boolean;
  readonly details: { readonly filterCheck?: FilterCheck } | null;
  readonly total?: number;
}

export interface SummaryBounds {
  /** Only the members below it count. */
  readonly end: Position;
  /** The cursor of the page. */
  readonly after?: Position | undefined;
}

/** Summarizes the group of each row, with one statement for each type of group. */
export async function summarize(list: GroupList, rows: readonly BareRow[], bounds: SummaryBounds): Promise<Summary[]> {
  // One actor has at most one reaction in a group.
  const grouped = list.filter.actorId ? [] : rows.filter((row) => keyIn(list.filter, row));
  const members = new Map<BareRow, readonly Member[]>();
  await Promise.all(
    [...Map.groupBy(grouped, membersOf)].map(async ([type, asked]) => {
      for (const [index, found] of Map.groupBy(await readMembers(list, type, asked, bounds), (member) => member.index))
        members.set(asked[index - 1]!, found);
    }),
  );
  return rows.map((row) => toSummary(row, members.get(row) ?? []));
}

function readMembers(list: GroupList, type: Members, rows: readonly BareRow[], { end, after = end }: SummaryBounds): Promise<Member[]> {
  const { database, recipient, filter } = list;
  const wanted = rows.map((row) => type.wanted(row));
  return database.query<Member>({
    name: `members of groups: ${type.name}`,
    text: selectMembers(type),
    values: [
      positionParameter(end),
      positionParameter(after),
      recipient,
      ...Object.values(filterValues(filter)),
      ...[0, 1, 2].map((column) => textArray(wanted.map((values) => String(values[column])))),
      type.max() + 1,
      filter.clearedUpTo ? positionParameter(filter.clearedUpTo) : -1,
    ],
  });
}

/** `examined` is empty for a notification that stands alone, and for one that was undone after it was read. */
function toSummary(row: BareRow, examined: readonly Member[]): Summary {
  const max = membersOf(row).max();
  const shown = examined.filter(({ is_shown, details }) => is_shown && (!details?.filterCheck || passesFilters(details.filterCheck)));
  const latest = newerOf(row, shown[0]);
  const latestPlace = positionParameter(causeOf(latest));
  const counted = [latest, ...shown.filter(({ place, is_read }) => !is_read && place !== latestPlace)].slice(0, max);
  const actors = [...new Set(counted.map(({ actor }) => actor))];
  const total = examined[0]?.total ?? examined.length;
  const unlisted = Math.min(total, max) - Math.min(examined.length, max);
  return {
    latest,
    count: counted.length + unlisted,
    actorCount: actors.length + unlisted,
    isCountCapped: total > max,
    actorIds: actors.slice(0, sampleSize),
  };
}

function newerOf(row: BareRow, member: Member | undefined): BareRow {
  const position = member && unpackPosition(row.position.logId, member.place);
  if (!position || comparePositions(position, row.position) <= 0) return row;
  return { ...row, position, actor: member.actor, createdAt: Number(member.notified_at) };
}
