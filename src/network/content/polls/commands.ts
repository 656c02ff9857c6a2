import { accept, parseString, reject, type EventHandlers, type CommandDefinition } from '../../../actors/decider.ts';
import { IdSet } from '../../../actors/id-set.ts';
import { limits } from '../../../config/limits.ts';
import { changeIfPostHas } from '../posts/parts.ts';
import { parsePostId, type PostId } from '../../model/post-id.ts';

export interface PollsState {
  openPolls: IdSet | undefined;
  votedIn: IdSet | undefined;
  /** How often a choice was added to each vote. */
  addedChoices: Record<PostId, number> | null;
}

/** `isLate` means that the poll has expired by the gateway's clock. Only a retry of an accepted vote can then succeed. */
type Vote = {
  readonly type: 'Vote';
  readonly postId: PostId;
  readonly choices: readonly number[];
  readonly isLate: boolean;
  /** `choices` are those of the user's vote, and one more. */
  readonly addsChoice?: true;
};
type EndPoll = { readonly type: 'EndPoll'; readonly postId: PostId };

const rejections = ['already-voted', 'poll-ended'] as const;

const vote: CommandDefinition<Vote, PollsState, (typeof rejections)[number]> = {
  type: 'Vote',
  format: 6,
  parse({ postId: id, choices, isLate, addsChoice }) {
    const postId = parseString(id, parsePostId);
    const isChoice = (choice: number) => Number.isInteger(choice) && choice >= 0 && choice < limits.remotePollOptionsMax;
    if (!postId || !Array.isArray(choices) || choices.length === 0 || !choices.every(isChoice)) return undefined;
    return { type: 'Vote', postId, choices, isLate: isLate === true, ...(addsChoice === true && { addsChoice }) };
  },
  fingerprintFields: ({ postId, choices }) => [postId, choices],
  conflictKey: ({ postId }) => postId,
  decide({ postId, choices, isLate, addsChoice }, state) {
    if (isLate) return reject('poll-ended');
    // The count shows that no other choice was added in the meantime.
    if (addsChoice && choices.length === (state.addedChoices?.[postId] ?? 0) + 2)
      return accept({ type: 'VoteReplaced', postId }, { type: 'PollVoted', postId, choices });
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
  VoteReplaced: (state, { postId }) => void ((state.addedChoices ??= {})[postId] = (state.addedChoices[postId] ?? 0) + 1),
  PollVoted: (state, { postId }) => (state.votedIn ??= new IdSet()).add(postId),
};

export const pollCommands = {
  initial: { openPolls: undefined, votedIn: undefined, addedChoices: null } as PollsState,
  rejections,
  commands: [vote, endPoll],
  handlers,
} as const;
