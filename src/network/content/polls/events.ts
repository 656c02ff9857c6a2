import { withAddedField } from '../../../events/added-field.ts';
import { defineEvent, isId } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import { parsePostId, type PostId } from '../../model/values/post-id.ts';
import { describedAs } from '../../model/declarations/withdrawal.ts';
import { votesKey } from '../posts/redaction.ts';
import { keepEdits } from '../posts/undo.ts';

/** Appended to the voter's stream. `choices` has zero-based option indexes, and is absent if it has been erased. */
export type PollVoted = { readonly type: 'PollVoted'; readonly postId: PostId; readonly choices?: readonly number[] };

/** Otherwise, a recovery would reopen a poll whose result has been published. */
const keepClosings = { ...keepEdits, describe: describedAs('closed poll') };

export const pollEvents = {
  /** Precedes the `PollVoted` that changes a vote, or that adds a choice to a remote user's vote. */
  VoteReplaced: defineEvent('VoteReplaced', {
    generation: 5,
    fields: { postId: field.id(parsePostId) },
    affects: [],
    ifUndone: 'harmless',
    redaction: { placeholder: true },
  }),
  PollVoted: defineEvent<PollVoted, [PostId, readonly number[]]>({
    version: 1,
    generation: 4,
    personal: ['choices'],
    affects: ['subscriptions'],
    ifUndone: 'harmless',
    redaction: {
      rules: [{ fields: ['choices'], until: votesKey, repair: { noneBecause: 'votes are erased along with their post' } }],
      placeholder: true,
    },
    toFields: ({ postId, choices = [] }) => [postId, choices],
    fits: ([postId, choices, ...rest]) => isId(postId) && Array.isArray(choices) && choices.every(Number.isInteger) && rest.length === 0,
    fromFields: ([postId, choices]) => ({ type: 'PollVoted', postId, ...(choices.length > 0 && { choices }) }),
  }),
  /** Precedes the `PostEdited` by which a remote post gets a poll, or changes one that may have ended. */
  PollOpened: defineEvent('PollOpened', {
    generation: 6,
    fields: { postId: field.id(parsePostId), endsAt: field.integer },
    affects: [],
    ifUndone: keepEdits,
    ifLost: 'harmless',
  }),
  /** Precedes the `PostEdited` by which a remote post loses its poll. */
  PollRemoved: defineEvent('PollRemoved', {
    generation: 6,
    fields: { postId: field.id(parsePostId) },
    affects: ['cache', 'timelines'],
    ifUndone: keepEdits,
    ifLost: 'harmless',
  }),
  /** Appended to the author's stream when the poll expires, or when its author closes it at `closedAt`, in milliseconds since the epoch. */
  PollEnded: withAddedField(
    4,
    defineEvent('PollEnded', {
      version: 2,
      generation: 9,
      fields: { postId: field.id(parsePostId), closedAt: field.integer.optional() },
      affects: ['subscriptions'],
      ifUndone: (event) => (event['closedAt'] === undefined ? 'harmless' : keepClosings),
      ifLost: {
        recreate: [
          `select a.author_id as owner, post_id as "postId", a.closed_at::float8 as "closedAt"
          from live.polls a join rebuilt.polls b using (post_id) where a.closed_at is not null and b.ended is null`,
        ],
        otherwise: 'harmless',
      },
    }),
  ),
};
