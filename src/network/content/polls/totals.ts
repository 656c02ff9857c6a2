import { limits } from '../../../config/limits.ts';
import { readModelTable } from '../../model/declarations/table.ts';
import { rowsIfPostHas } from '../posts/parts.ts';

/** The columns of `poll_totals` that count the votes for each option. */
export const optionColumns = Array.from({ length: limits.pollOptionsMax }, (_, option) => `option_${option}_count`);

const optionColumnTypes: object = Object.fromEntries(optionColumns.map((column) => [column, 'count']));

/** The totals of each poll's rows in `votes`, by the id of its post. Imported totals are part of the poll itself. */
export const pollTotals = readModelTable({
  name: 'poll_totals',
  columns: { id: 'uuid not null', place: 'bigint not null', voter_count: 'count', ...optionColumnTypes },
  key: ['id'],
  addedBy: { PostCreated: rowsIfPostHas(['poll'], ({ postId }) => ({ id: postId })), PollOpened: ({ postId }) => ({ id: postId }) },
  removedBy: { PostDeleted: ({ postId }) => ({ id: postId }) },
  onAccountDeletion: 'in-batches',
});

/** The `countedIn` of `votes`. */
export const voteCounters = {
  'poll_totals.voter_count': 'post_id',
  ...Object.fromEntries(
    optionColumns.map((column, option) => [`poll_totals.${column}`, { by: 'post_id', where: `choices & ${1 << option} <> 0` }]),
  ),
} as const;
