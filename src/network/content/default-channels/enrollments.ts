import type { UserId } from '../../../events/ids.ts';
import type { StateTableSql } from '../../../projections/migrate-schema.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';

// An enrollment adds the site's existing members to a default channel. Its row holds the progress of a walk through the local users.

export const enrollmentsTable: StateTableSql = {
  name: 'channel enrollments',
  schema: 'starling',
  sql: `
    create table if not exists starling.channel_enrollments (
      channel_id uuid primary key,
      -- The position of the last user who has been processed.
      after_place bigint not null,
      -- The position of the newest user at the start. Later users join by default.
      last_place bigint not null,
      processed integer not null,
      total integer not null,
      finished boolean not null
    )`,
};

export interface Enrollment {
  readonly processed: number;
  readonly total: number;
  readonly isFinished: boolean;
}

/** Leaves an unfinished enrollment as it is. */
export async function startEnrollment(db: Queryable, channelId: UserId): Promise<void> {
  await db.query({
    text: `insert into starling.channel_enrollments as former
        select $1, -1, coalesce(max(place), -1), 0, count(*), false from ${live}.users where host is null
      on conflict (channel_id) do update
        set (after_place, last_place, processed, total, finished) = (-1, excluded.last_place, 0, excluded.total, false) where former.finished`,
    values: [channelId],
  });
}

export async function findEnrollment(db: Queryable, channelId: UserId): Promise<Enrollment | undefined> {
  const text = 'select processed, total, finished as "isFinished" from starling.channel_enrollments where channel_id = $1';
  return (await db.query<Enrollment>({ name: 'channel-enrollment', text, values: [channelId] }))[0];
}
