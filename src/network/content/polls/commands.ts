import { accept, parseString, reject } from '../../../actors/decider.ts';
import type { EventHandlers, CommandDefinition } from '../../../actors/decider.ts';
import { IdSet } from '../../../actors/id-set.ts';
import { limits } from '../../../config/limits.ts';
import { changeIfPostHas } from '../posts/parts.ts';
import { parsePostId } from '../../model/post-id.ts';
import type { PostId } from '../../model/post-id.ts';

export interface PollsState {
  openPolls: IdSet | undefined;
  votedIn: IdSet | undefined;
}

/** `isLate` means that the poll has expired by the gateway's clock. Only a retry of an accepted vote can then succeed. */
type Vote = { readonly type: 'Vote'; readonly postId: PostId; readonly choices: readonly number[]; readonly isLate: boolean };
type EndPoll = { readonly type: 'EndPoll'; readonly postId: PostId };

const rejections = ['already-voted', 'poll-ended'] as const;

const vote: CommandDefinition<Vote, PollsState, (typeof rejections)[number]> = {
  type: 'Vote',
  format: 6,
  parse({ postId: id, choices, isLate }) {
    const postId = parseString(id, parsePostId);
    const isChoice = (choice: number) => Number.isInteger(choice) && choice >= 0 && choice < limits.pollOptionsMax;
    if (!postId || !Array.isArray(choices) || choices.length === 0 || !choices.every(isChoice)) return undefined;
    return { type: 'Vote', postId, choices, isLate: isLate === true };
  },
  fingerprintFields: ({ postId, choices }) => [postId, choices],
  conflictKey: ({ postId }) => postId,
  decide({ postId, choices, isLate }, state) {
    if (isLate) return reject('poll-ended');
    return state.votedIn?.has(postId) ? reject('already-voted') : accept({ type: 'PollVoted', postId, choices });
  },
};

const endPoll: CommandDefinition<EndPoll, PollsState, never> = {
  type: 'EndPoll',
  format: 6,
  parse(body) {
    const postId = parseString(body['postId'], parsePostId);
    return postId && { type: 'EndPoll', postId };
  },
  fingerprintFields: ({ postId }) => [postId],
  conflictKey: ({ postId }) => postId,
  decide: ({ postId }, state) => (state.openPolls?.has(postId) ? accept({ type: 'PollEnded', postId }) : accept()),
};

const handlers: EventHandlers<PollsState> = {
  PostCreated: changeIfPostHas('poll', (state, { postId }) => (state.openPolls ??= new IdSet()).add(postId)),
  PostDeleted: (state, { postId }) => state.openPolls?.delete(postId),
  PollEnded: (state, { postId }) => state.openPolls?.delete(postId),
  PollVoted: (state, { postId }) => (state.votedIn ??= new IdSet()).add(postId),
};

export const pollCommands = {
  initial: { openPolls: undefined, votedIn: undefined } as PollsState,
  rejections,
  commands: [vote, endPoll],
  handlers,
} as const;
