import type { UserId } from '../../../events/ids.ts';
import { plainArray } from '../../../projections/postgres/database.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/live-schema.ts';
import type { PostId } from '../../model/post-id.ts';
import { selectRewordings } from './versions.ts';

/** The votes in a poll. `choices` and `own` (the viewer's vote) are bit masks with one bit for each option. */
export interface Tally {
  /** Whether `PollEnded` has been recorded. */
  readonly ended: boolean;
  readonly ballots: readonly { readonly choices: number; readonly count: number }[] | null;
  readonly own: number | null;
  /** Whether a vote precedes the last change of the question or options. Null if they never changed. */
  readonly hasEarlierVotes: boolean | null;
}

/** An SQL expression that returns a `Tally`, or null for a post without a poll. */
export const tallySql = (post: string, viewer: string): string => `(
  select json_build_object('ended', polls.ended is not null,
    'ballots', (select json_agg(alike) from (select choices, count(*) from ${live}.votes where post_id = polls.post_id group by choices) alike),
    'hasEarlierVotes', (select exists (select from ${live}.votes where post_id = polls.post_id and votes.place < reworded.place)
      from (${selectRewordings(live, 'polls.post_id')} order by place desc limit 1) reworded),
    'own', (select choices from ${live}.votes where post_id = polls.post_id and user_id = ${viewer}))
  from ${live}.polls where polls.post_id = ${post})`;

export async function findTallies(db: Queryable, viewer: UserId | null, posts: readonly PostId[]): Promise<(Tally | null)[]> {
  const found = await db.query<{ tally: Tally | null }>({
    name: 'tallies',
    text: `select ${tallySql('wanted.id', '$2::uuid')} as tally from unnest($1::uuid[]) with ordinality as wanted (id, number) order by number`,
    values: [plainArray(posts), viewer],
  });
  return found.map(({ tally }) => tally);
}
