import type { Queryable } from '../../../projections/postgres/database.ts';
import type { FeatureParts } from '../../model/feature.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { PostId } from '../../model/values/post-id.ts';
import type { Tally } from './queries.ts';

/** The votes in a remote poll, as its server last stated them. They cannot be checked, so they are only shown. */
export interface ReportedTotals {
  readonly votes: readonly number[];
  readonly voters: number;
}

export const reportedTotalsState: NonNullable<FeatureParts['state']> = {
  migrations: [
    {
      name: 'totals of remote polls',
      schema: 'starling',
      sql: `create table if not exists starling.remote_poll_totals (
        post_id uuid primary key, votes integer[] not null, voters integer not null, reported_at bigint not null)`,
    },
  ],
  tables: [
    {
      name: 'starling.remote_poll_totals',
      description: 'totals of remote polls',
      notInLogBecause: 'they change often, and can be fetched again',
      backup: 'none',
      onAccountDeletion: 'keep',
      expiry: 'by-feature',
      onErasure: {
        rewriteAfter: (database) =>
          database.query({
            text: `delete from starling.remote_poll_totals where not exists (select from ${live}.posts where id = post_id)`,
          }),
      },
    },
  ],
};

/**
 * Reports have no order, but voters only accumulate. With the same voters, a report differs if someone has changed their vote. `isReset` is
 * for an edit, after which other servers start to count again.
 */
export async function saveReportedTotals(
  db: Queryable,
  postId: PostId,
  { votes, voters }: ReportedTotals,
  now: number,
  isReset: boolean,
): Promise<void> {
  await db.query({
    name: 'save-reported-totals',
    text: `insert into starling.remote_poll_totals as old values ($1, $2, $3, $4) on conflict (post_id)
      do update set votes = $2, voters = $3, reported_at = $4 where $5 or $3 > old.voters or ($3 = old.voters and $2 <> old.votes)`,
    values: [postId, `{${votes.join()}}`, voters, Math.round(now), isReset],
  });
}

/** Replaces the local counts of remote polls. Votes that were cast here since the report are added to it. */
export async function withReportedTotals(db: Queryable, postId: PostId, tally: Tally): Promise<Tally> {
  const later = `from ${live}.votes local where local.post_id = $1 and voted_at > reported_at`;
  const [totals] = await db.query<Pick<Tally, 'voterCount' | 'voteCounts'>>({
    name: 'reported-totals',
    text: `select voters + (select count(*)::int ${later}) as "voterCount",
        array(select reported + (select count(*)::int ${later} and choices & (1 << (number::int - 1)) <> 0)
          from unnest(votes) with ordinality as option (reported, number) order by number) as "voteCounts"
      from starling.remote_poll_totals where post_id = $1`,
    values: [postId],
  });
  return { ...tally, ...totals };
}
