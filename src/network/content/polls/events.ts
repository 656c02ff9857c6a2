import { defineEvent, eventAbout, isId } from '../../../events/event-types.ts';
import type { PostId } from '../../model/post-id.ts';

/** In the stream of the voter. `choices`: numbers of options, from 0; absent where a copy of the log has forgotten them. */
export type PollVoted = { readonly type: 'PollVoted'; readonly postId: PostId; readonly choices?: readonly number[] };
/** In the stream of the author, once the time is up. */
export type PollEnded = { readonly type: 'PollEnded'; readonly postId: PostId };

export const pollEvents = {
  PollVoted: defineEvent<PollVoted, [PostId, readonly number[]]>({
    version: 1,
    generation: 4,
    personal: ['choices'],
    toFields: ({ postId, choices = [] }) => [postId, choices],
    fits: ([postId, choices, ...rest]) => isId(postId) && Array.isArray(choices) && choices.every(Number.isInteger) && rest.length === 0,
    fromFields: ([postId, choices]) => ({ type: 'PollVoted', postId, ...(choices.length > 0 && { choices }) }),
  }),
  PollEnded: eventAbout<PollEnded>('PollEnded', 'postId', 4),
};
