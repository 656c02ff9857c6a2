import type { UserId } from '../../../events/ids.ts';
import { packEventPosition, type Position } from '../../../events/position.ts';
import { plainArray, type Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { optionColumns } from './totals.ts';
import { selectRewordings } from './versions.ts';

/** The votes in a poll. */
export interface Tally {
  /** Whether `PollEnded` has been recorded. */
  readonly ended: boolean;
  /** When the author closed the poll early, in milliseconds since the epoch. */
  readonly closedAt: number | null;
  readonly voterCount: number;
  /** By option. */
  readonly voteCounts: readonly number[];
  /** The viewer's vote, with one bit for each option. */
  readonly own: number | null;
  /** Whether a vote precedes the last change of the question or options. Null if they never changed. */
  readonly hasEarlierVotes: boolean | null;
}

/**
 * An SQL expression that returns a `Tally`, or null for a post without a poll. The ordering by user selects the primary key. Otherwise, if
 * most polls are small, the planner may look for the viewer among all the votes of a poll.
 */
export const tallySql = (post: string, viewer: string): string => `(
  select json_build_object('ended', polls.ended is not null, 'closedAt', closed_at,
    'voterCount', voter_count, 'voteCounts', array[${optionColumns.join(', ')}],
    'hasEarlierVotes', (
      select coalesce((select place from ${live}.votes where post_id = polls.post_id order by place limit 1) < reworded.place, false)
      from (${selectRewordings(live, 'polls.post_id')} order by place desc limit 1) reworded),
    'own', (select choices from (
      select * from ${live}.votes where post_id = polls.post_id and user_id >= ${viewer} order by user_id limit 1) near where user_id = ${viewer}))
  from ${live}.polls join ${live}.poll_totals on poll_totals.id = polls.post_id where polls.post_id = ${post})`;

export async function findTallies(db: Queryable, viewer: UserId | null, posts: readonly PostId[]): Promise<(Tally | null)[]> {
  const found = await db.query<{ tally: Tally | null }>({
    name: 'tallies',
    text: `select ${tallySql('wanted.id', '$2::uuid')} as tally from unnest($1::uuid[]) with ordinality as wanted (id, number) order by number`,
    values: [plainArray(posts), viewer],
  });
  return found.map(({ tally }) => tally);
}

/** Whether the poll has counted the vote or the change in this commit, or a later one. */
export async function wasVoteCounted(db: Queryable, post: PostId, voter: UserId, { commit }: Position): Promise<boolean> {
  const isSince = 'post_id = $1 and user_id = $2 and place >= $3::bigint';
  const [found] = await db.query<{ counted: boolean }>({
    name: 'vote-counted',
    text: `select exists (select from ${live}.votes where ${isSince}) or exists (select from ${live}.vote_changes where ${isSince}) as counted`,
    values: [post, voter, String(packEventPosition(commit, 0))],
  });
  return found!.counted;
}
