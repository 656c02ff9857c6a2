import { limits } from '../../../../config/limits.ts';
import type { StateTableSql } from '../../../../projections/migrate-schema.ts';
import { plainArray, type Queryable } from '../../../../projections/postgres/database.ts';
import type { StateTable } from '../../../model/declarations/state-table.ts';

/** The table is unlogged, so that ranking a feed writes no WAL. If a crash or a failover empties it, cursors merely expire early. */
export const rankingsTable: StateTableSql = {
  name: 'rankings',
  schema: 'starling',
  sql: `
create unlogged table if not exists starling.rankings (
  viewer_id uuid not null,
  id uuid not null,
  kind text not null,
  expires_at bigint not null,
  posts bytea not null,
  primary key (viewer_id, id));
-- Ids do not compress.
alter table starling.rankings alter posts set storage external;
create index if not exists rankings_by_viewer on starling.rankings (viewer_id, kind, expires_at);
create index if not exists rankings_by_expiry on starling.rankings (expires_at);`,
};

export const rankingsState: StateTable = {
  name: 'starling.rankings',
  description: 'the order of the feeds and replies that users are reading',
  notInLogBecause: 'the data is short-lived',
  backup: 'none',
  onAccountDeletion: { deleteBy: 'viewer_id' },
  expiry: { epochMs: 'expires_at' },
  onErasure: 'rewrite',
};

/** The `viewer_id` that all visitors share. */
export const visitorsId = '00000000-0000-0000-0000-000000000000';

export interface RankingRow {
  readonly viewerId: string;
  readonly id: string;
  /** Each kind has its own quota, so that the replies on a few pages cannot displace the feed that shows them. */
  readonly kind: 'feed' | 'replies';
  /** Milliseconds since the epoch. */
  readonly expiresAt: number;
  readonly posts: Buffer;
}

/** Rows are locked in one order or skipped, because another gateway may be saving the same rankings. */
const saveSql = `with new as materialized (
    select distinct on (viewer_id, id) * from unnest($1::uuid[], $2::uuid[], $3::text[], $4::bigint[], $5::bytea[])
      as new (viewer_id, id, kind, expires_at, posts) order by viewer_id, id),
  excess as (delete from starling.rankings where ctid = any(array(
    select oldest.ctid from (select distinct viewer_id, kind from new) owner, lateral (
      select ctid from starling.rankings where (viewer_id, kind) = (owner.viewer_id, owner.kind) and id <> all($2::uuid[]) and expires_at <= (
        select expires_at from starling.rankings where (viewer_id, kind) = (owner.viewer_id, owner.kind) order by expires_at desc
        offset case when owner.viewer_id = '${visitorsId}' then ${limits.rankingsOfVisitorsMax} else ${limits.rankingsPerUserMax} end - 1 limit 1)
      for update skip locked) oldest)))
  insert into starling.rankings table new on conflict (viewer_id, id) do update set expires_at = excluded.expires_at`;

/** Renews the rankings that exist already, and deletes the oldest ones of a viewer who has too many. */
export async function saveRankings(db: Queryable, rows: readonly RankingRow[]): Promise<void> {
  const columns = (['viewerId', 'id', 'kind', 'expiresAt'] as const).map((name) => plainArray(rows.map((row) => row[name])));
  await db.query({ name: 'save-rankings', text: saveSql, values: [...columns, rows.map(({ posts }) => posts)] });
}

export async function findRanking(
  db: Queryable,
  viewerId: string,
  id: string,
): Promise<Pick<RankingRow, 'expiresAt' | 'posts'> | undefined> {
  const [found] = await db.query<RankingRow>({
    name: 'ranking',
    text: 'select expires_at::float8 as "expiresAt", posts from starling.rankings where (viewer_id, id) = ($1, $2)',
    values: [viewerId, id],
  });
  return found;
}
