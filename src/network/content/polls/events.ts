import { defineEvent, defineIdEvent, isId } from '../../../events/event-types.ts';
import type { PostId } from '../../model/post-id.ts';
import { votesKey } from '../posts/redaction.ts';

/** Appended to the voter's stream. `choices` has zero-based option indexes, and is absent if it has been erased. */
export type PollVoted = { readonly type: 'PollVoted'; readonly postId: PostId; readonly choices?: readonly number[] };
/** Appended to the author's stream when the poll expires. */
export type PollEnded = { readonly type: 'PollEnded'; readonly postId: PostId };

/** Precedes the `PollVoted` that adds a choice to a remote user's vote. */
export type VoteReplaced = { readonly type: 'VoteReplaced'; readonly postId: PostId };

export const pollEvents = {
  VoteReplaced: defineIdEvent<VoteReplaced>('VoteReplaced', 'postId', 5, { placeholder: true }),
  PollVoted: defineEvent<PollVoted, [PostId, readonly number[]]>({
    version: 1,
    generation: 4,
    personal: ['choices'],
    redaction: { rules: [{ fields: ['choices'], until: votesKey }], placeholder: true },
    toFields: ({ postId, choices = [] }) => [postId, choices],
    fits: ([postId, choices, ...rest]) => isId(postId) && Array.isArray(choices) && choices.every(Number.isInteger) && rest.length === 0,
    fromFields: ([postId, choices]) => ({ type: 'PollVoted', postId, ...(choices.length > 0 && { choices }) }),
  }),
  PollEnded: defineIdEvent<PollEnded>('PollEnded', 'postId', 4),
};
