import { streamOwner } from '../../../events/ids.ts';
import { packEventPosition } from '../../../events/position.ts';
import { plainArray } from '../../../projections/postgres/database.ts';
import type { AfterBatchHook } from '../../../projections/tables/create-projection.ts';
import { inSchema } from '../../../projections/tables/table-sql.ts';
import { readModelTable } from '../../model/declarations/table.ts';
import { ballotColumns, missesDeadline, toBallotRow } from './ballot.ts';
import { optionColumns } from './totals.ts';

// A change never removes the earlier vote, because a removal cannot depend on the deadline: a late change would take a vote out of a
// published result. Instead, each change that is in time gets a row here, and is then copied into `votes`.

/** Selects the vote that `row` changes. As in `tallySql`, the ordering selects the primary key, and not an index of all the poll's votes. */
const selectVoteOf = (row: string): string => `select * from (
    select ctid as address, * from schema.votes where post_id = ${row}.post_id and user_id >= ${row}.user_id order by user_id limit 1
  ) vote where user_id = ${row}.user_id`;

export const voteChanges = readModelTable({
  name: 'vote_changes',
  columns: ballotColumns,
  key: ['post_id', 'user_id', 'place'],
  indexes: { vote_changes_by_user: '(user_id)' },
  addedBy: { PollVoted: toBallotRow },
  unless: [`not exists (${selectVoteOf('new')} and place < new.place)`, missesDeadline],
  removedBy: { PostDeleted: ({ postId }) => ({ post_id: postId }) },
  appendedByReplay: true,
  onAccountDeletion: { deleteBy: ['user_id'] },
});

const differences = optionColumns.map((column, option) => `sum((choices >> ${option} & 1) - (former >> ${option} & 1)) as ${column}`);

/** `countedIn` only follows inserts and deletions, so this also corrects the totals. A second run changes nothing. */
const applySql = (isWanted: string): string => `
  with latest as (
    select distinct on (post_id, user_id) post_id, user_id, choices from schema.vote_changes where ${isWanted} order by post_id, user_id, place desc
  ), changed as (
    select latest.*, address, vote.choices as former from latest, lateral (${selectVoteOf('latest')} and choices <> latest.choices) vote
  ), updated as (
    update schema.votes set choices = changed.choices from changed where votes.ctid = address
  )
  update schema.poll_totals set ${optionColumns.map((column) => `${column} = poll_totals.${column} + difference.${column}`).join(', ')}
  from (select post_id, ${differences.join(', ')} from changed group by post_id) difference where id = difference.post_id`;

export const applyVoteChanges: AfterBatchHook = {
  after: ['VoteReplaced'],
  statements(schema, commits) {
    const changes = commits.flatMap(({ stream, events }) =>
      events.flatMap((event) => (event.type === 'VoteReplaced' ? { post: event.postId, user: streamOwner(stream)! } : [])),
    );
    const text = applySql('(post_id, user_id) in (select * from unnest($1::uuid[], $2::uuid[])) and place >= $3::bigint');
    const [posts, users] = [changes.map(({ post }) => post), changes.map(({ user }) => user)];
    return [
      { text: inSchema(text, schema), values: [plainArray(posts), plainArray(users), String(packEventPosition(commits[0]!.commit, 0))] },
    ];
  },
  afterLoad: applySql('true'),
};
