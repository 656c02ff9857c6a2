import type { UserId } from '../../../events/ids.ts';
import type { Database } from '../../../projections/postgres/database.ts';
import type { StateTableSql } from '../../../projections/migrate.ts';

/** Up to where each user has read the notifications. It is kept beside the sessions and not in the log: it is nothing that happened. */
export interface ReadMarkers {
  /** A place of the log; null when nothing was marked yet. */
  find(user: UserId): Promise<string | null>;
  /** Never goes back. */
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
