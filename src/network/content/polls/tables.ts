import { readModelTable } from '../../model/declarations/table.ts';
import { rowsIfPostHas } from '../posts/parts.ts';
import { ballotColumns, missesDeadline, toBallotRow } from './ballot.ts';
import { pollTotals, voteCounters } from './totals.ts';
import { pollVersions } from './versions.ts';
import { voteChanges } from './vote-changes.ts';

/** The end time of each poll. The options are stored in the post's row. */
const polls = readModelTable({
  name: 'polls',
  columns: {
    post_id: 'uuid not null',
    author_id: 'uuid not null',
    place: 'bigint not null',
    // Milliseconds since the epoch.
    ends_at: 'bigint not null',
    // The log position of the event that ended the poll.
    ended: 'bigint',
    // When the author closed it early. Closing is no edit, so the post's row keeps the original end time.
    closed_at: 'bigint',
  },
  key: ['post_id'],
  indexes: { polls_by_end: '(ends_at) where ended is null' },
  addedBy: {
    // A poll that had expired before it was imported starts out as ended, so that nobody is notified.
    PostCreated: rowsIfPostHas(['poll'], ({ postId }, { user, time, place }, { endsAt }) => ({
      post_id: postId,
      author_id: user,
      ends_at: endsAt,
      ended: endsAt <= time ? place : null,
      closed_at: null,
    })),
    PollOpened: ({ postId, endsAt }, { user }) => ({ post_id: postId, author_id: user, ends_at: endsAt, ended: null, closed_at: null }),
  },
  changedBy: {
    PollOpened: ({ postId }) => ({ post_id: postId, ended: null }),
    PollRemoved: ({ postId }, { place }) => ({ post_id: postId, ended: place }),
    PollEnded: ({ postId, closedAt = null }, { place }) => ({ post_id: postId, ended: place, closed_at: closedAt }),
    PostEdited: ({ postId, details }) => (details?.poll ? { post_id: postId, ends_at: details.poll.endsAt } : []),
  },
  removedBy: { PostDeleted: ({ postId }) => ({ post_id: postId }) },
  onAccountDeletion: 'in-batches',
});

/** Valid votes. A row has the position of the user's first vote, and the choices of their latest: see vote-changes.ts. */
const votes = readModelTable({
  name: 'votes',
  columns: ballotColumns,
  key: ['post_id', 'user_id'],
  indexes: { votes_by_user: '(user_id, place)', votes_by_poll: '(post_id, place)' },
  addedBy: { PollVoted: toBallotRow },
  unless: missesDeadline,
  removedBy: { PostDeleted: ({ postId }) => ({ post_id: postId }) },
  countedIn: voteCounters,
  onAccountDeletion: { deleteBy: ['user_id'] },
});

export const pollTables = [polls, pollVersions, pollTotals, votes, voteChanges];
