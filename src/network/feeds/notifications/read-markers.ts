import type { UserId } from '../../../events/ids.ts';
import type { Database } from '../../../projections/postgres/database.ts';
import type { StateTableSql } from '../../../projections/migrate.ts';

/** How far each user has read their notifications. Like sessions, read markers are stored in PostgreSQL and not as events. */
export interface ReadMarkers {
  /** Returns a log position, or null if the user has no marker yet. */
  find(user: UserId): Promise<string | null>;
  /** Never moves the marker backward. */
  set(user: UserId, place: string): Promise<void>;
}

export const readMarkersTable: StateTableSql = {
  name: 'read marks',
  schema: 'starling',
  sql: 'create table if not exists starling.read_marks (user_id uuid primary key, place bigint not null)',
};

export function createReadMarkers(database: Database): ReadMarkers {
  return {
    async find(user) {
      const select = {
        name: 'find-read-mark',
        text: 'select place from starling.read_marks where user_id = $1',
        values: [user],
      };
      const [found] = await database.query<{ place: string }>(select);
      return found?.place ?? null;
    },
    async set(user, place) {
      const upsert = {
        name: 'set-read-mark',
        text: `insert into starling.read_marks as mark values ($1, $2)
          on conflict (user_id) do update set place = greatest(mark.place, excluded.place)`,
        values: [user, place],
      };
      await database.query(upsert);
    },
  };
}
