import { limits } from '../../../../config/limits.ts';
import type { LogId, UserId } from '../../../../events/ids.ts';
import { shifted, type Position } from '../../../../events/position.ts';
import type { PageRange } from '../../../../projections/pages.ts';
import type { Queryable } from '../../../../projections/postgres/database.ts';
import type { Exclusion, NotificationFilter } from '../filter.ts';
import type { BareRow, NotificationKind } from '../notification.ts';
import { readBarePage, type Validity } from '../queries.ts';
import { groupKeyOf, reactionGroupOf, type ReactionGroup } from './rule.ts';

export interface GroupFilter extends NotificationFilter {
  /** Leaves the other kinds ungrouped. */
  readonly groupedKinds?: readonly NotificationKind[];
}

export interface GroupList {
  readonly database: Queryable;
  readonly logId: LogId;
  readonly recipient: UserId;
  readonly filter: GroupFilter;
}

export const keyIn = ({ groupedKinds }: GroupFilter, row: BareRow): string | undefined =>
  groupedKinds?.includes(row.kind) === false ? undefined : groupKeyOf(row);

/** A statement costs as much as dozens of rows, so a read expects at least this many notifications for each group. */
const membersExpectedMin = 2;

/** A read with more than this for each new group is crowded. The next one then skips the known groups. */
const membersExpectedMax = 5;

/** Walks through a range of notifications, and yields the first one that it meets of each group. */
export class GroupScan {
  /** That of the first read. Whatever has arrived since is left out, so that a subscription can continue from its position. */
  validity!: Validity;
  hasMarks = false;
  readonly #list: GroupList;
  /** Undefined once everything has been read. */
  #rest: PageRange | undefined;
  readonly #waiting: BareRow[] = [];
  readonly #known = new Map<string, BareRow>();
  /** For each kind of reaction, the period that a read has last found crowded. */
  readonly #crowded = new Map<ReactionGroup['kind'], number>();
  #membersExpected = membersExpectedMin;

  constructor(list: GroupList, range: PageRange) {
    this.#list = list;
    this.#rest = { ...range, isOneWay: true };
  }

  /** Returns fewer than `count` only at the end of the range. */
  async next(count: number): Promise<BareRow[]> {
    while (this.#waiting.length < count && this.#rest) await this.#read(this.#rest, count - this.#waiting.length);
    return this.#waiting.splice(0, count);
  }

  async #read(range: PageRange, wanted: number): Promise<void> {
    const { database, logId, recipient, filter } = this.#list;
    const count = Math.min(Math.ceil(this.#membersExpected * (wanted + 1)), 2 * limits.pageSizeMax);
    const except = [...(filter.except ?? []), ...this.#exclusions()];
    const page = await readBarePage(database, logId, recipient, { ...range, count }, { ...filter, except });
    this.validity ??= { position: page.position, followsPosts: page.followsPosts, expires: page.expires };
    this.hasMarks = page.hasMarks;
    const rows = range.take === 'first' ? page.rows : page.rows.toReversed();
    const repeats = rows.filter((row) => !this.#add(row));
    const members = rows.length / (rows.length - repeats.length);
    this.#membersExpected = Math.min(members + 1, membersExpectedMax);
    for (const group of members > membersExpectedMax ? repeats.flatMap((row) => reactionGroupOf(row) ?? []) : [])
      this.#crowded.set(group.kind, group.period);
    const last = rows.at(-1)?.position;
    if (range.take === 'first') this.#rest = page.hasNextPage ? { ...range, after: last! } : undefined;
    else this.#rest = page.hasPreviousPage ? { after: this.end, ...range, before: last! } : undefined;
  }

  /** The exclusive bound after the last event that the first read could see. */
  get end(): Position {
    return shifted(this.validity.position!, 1);
  }

  /** Returns false for a member of a known group. */
  #add(row: BareRow): boolean {
    const key = keyIn(this.#list.filter, row);
    if (key !== undefined && this.#known.has(key)) return false;
    if (key !== undefined) this.#known.set(key, row);
    this.#waiting.push(row);
    return true;
  }

  /** Excluding a group of reactions in any other period would make PostgreSQL read all its members in vain. */
  #exclusions(): Exclusion[] {
    const groups = [...this.#known].filter(([, row]) => {
      const reactions = reactionGroupOf(row);
      return !row.thread && (reactions === undefined || this.#crowded.get(reactions.kind) === reactions.period);
    });
    return [...groups.map(([group]) => ({ group })), ...[...this.#crowded].map(([kind, period]) => ({ kind, period }))];
  }
}
