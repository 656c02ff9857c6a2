import type { EventContext } from '../../../projections/tables/table.ts';
import { wasDeleted } from '../../identity/accounts/inactive-accounts.ts';
import type { PollVoted } from './events.ts';
import { pollBefore } from './versions.ts';

// What a first vote and a changed vote have in common.

export const ballotColumns = {
  post_id: 'uuid not null',
  user_id: 'uuid not null',
  place: 'bigint not null',
  voted_at: 'bigint not null',
  // One bit for each option.
  choices: 'int not null',
} as const;

export const toBallotRow = ({ postId, choices = [] }: PollVoted, { user, time }: EventContext) => ({
  post_id: postId,
  user_id: user,
  voted_at: time,
  choices: choices.reduce((bits, choice) => bits | (1 << choice), 0),
});

/** For `unless`. A ballot must precede both the poll's end time and its `PollEnded` event, so clock skew cannot change a published result. */
export const missesDeadline = `not exists (select from schema.polls where polls.post_id = new.post_id
    and new.voted_at < (${pollBefore('schema', 'new')} -> 'endsAt')::bigint
    and (ended is null or new.place < ended) and not ${wasDeleted('polls.author_id')})`;
