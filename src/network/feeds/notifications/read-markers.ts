import type { UserId, LogId } from '../../../events/ids.ts';
import type { Database } from '../../../projections/postgres/database.ts';
import type { StateTableSql } from '../../../projections/migrate-schema.ts';
import { type Position, unpackPosition, positionParameter } from '../../../events/position.ts';
import { limits } from '../../../config/limits.ts';

/** What a user has read: everything up to the marker, and some later notifications. */
export interface ReadState {
  readonly upTo: Position;
  /** Oldest first. */
  readonly singles: readonly Position[];
  /** The newest of those in each group, by its key. */
  readonly groups: ReadonlyMap<string, Position>;
}

/** Which notifications each user has read. Like sessions, this is stored in PostgreSQL and not as events. */
export interface ReadMarkers {
  find(user: UserId): Promise<ReadState>;
  /** Never moves the marker backward. */
  set(user: UserId, upTo: Position): Promise<void>;
  /** Marks one notification. If there are too many such marks, the marker moves up to the oldest. */
  add(user: UserId, position: Position, group?: string): Promise<void>;
}

export const readMarkersTable: StateTableSql = {
  name: 'read marks',
  schema: 'starling',
  sql: 'create table if not exists starling.read_marks (user_id uuid primary key, place bigint not null)',
};

export const singleMarksTable: StateTableSql = {
  name: 'read notifications',
  schema: 'starling',
  sql: 'create table if not exists starling.read_notifications (user_id uuid not null, place bigint not null, primary key (user_id, place))',
};

export const markedGroupColumn: StateTableSql = {
  name: 'groups of read notifications',
  schema: 'starling',
  sql: 'alter table starling.read_notifications add column if not exists group_key text',
};

/** An SQL expression for the position of a user's marker. */
export const readMarkerSql = (user: string): string => `coalesce((select place from starling.read_marks where user_id = ${user}), 0)`;

/** An SQL condition: the user has marked the notification at `place` by itself. */
export const isMarkedSql = (user: string, place: string): string =>
  `exists (select from starling.read_notifications single where (single.user_id, single.place) = (${user}, ${place}) offset 0)`;

export function createReadMarkers(database: Database, logId: LogId): ReadMarkers {
  async function find(user: UserId): Promise<ReadState> {
    const [found] = await database.query<{ place: string; singles: [place: string, group: string | null][] }>({
      name: 'find-read-mark',
      text: `select place, array(select array[place::text, group_key] from starling.read_notifications single
          where user_id = $1 and single.place > marker.place order by single.place) as singles
        from (select coalesce(max(place), 0) as place from starling.read_marks where user_id = $1) marker`,
      values: [user],
    });
    const singles = found!.singles.map(([place]) => unpackPosition(logId, place));
    const groups = new Map(found!.singles.flatMap(([, group], index) => (group === null ? [] : [[group, singles[index]!] as const])));
    return { upTo: unpackPosition(logId, found!.place), singles, groups };
  }

  async function set(user: UserId, upTo: Position): Promise<void> {
    await database.query({
      name: 'set-read-mark',
      text: `with covered as (delete from starling.read_notifications where user_id = $1 and place <= $2)
        insert into starling.read_marks as mark values ($1, $2) on conflict (user_id) do update set place = greatest(mark.place, excluded.place)`,
      values: [user, positionParameter(upTo)],
    });
  }

  return {
    find,
    set,
    async add(user, position, group) {
      await database.query({
        name: 'add-read-mark',
        text: `insert into starling.read_notifications select $1::uuid, $2::bigint, $3::text
          where not exists (select from starling.read_marks where user_id = $1 and place >= $2) on conflict do nothing`,
        values: [user, positionParameter(position), group ?? null],
      });
      const excess = (await find(user)).singles.at(-limits.readNotificationsMax - 1);
      if (excess) await set(user, excess);
    },
  };
}
