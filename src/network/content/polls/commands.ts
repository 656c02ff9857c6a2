import { accept, defineCommand, reject, type CommandOf, type EventHandlers } from '../../../actors/decider.ts';
import { field } from '../../../events/fields.ts';
import { IdSet } from '../../../actors/id-set.ts';
import { limits } from '../../../config/limits.ts';
import { changeIfPostHas } from '../posts/parts.ts';
import { parsePostId, type PostId } from '../../model/values/post-id.ts';
import { onFinalDeletion } from '../posts/final-deletion.ts';

export interface PollsState {
  openPolls: IdSet | undefined;
  votedIn: IdSet | undefined;
  /** How often each vote was replaced. For a remote user, that is the number of added choices. */
  addedChoices: Record<PostId, number> | null;
}

const rejections = ['already-voted', 'poll-ended'] as const;

const choice = field.integer.where((index) => index >= 0 && index < limits.remotePollOptionsMax);

/** `isLate` means that the poll has expired by the gateway's clock. Only a retry of an accepted vote can then succeed. */
const vote = defineCommand('Vote', {
  format: 6,
  requiredFormat: ({ replaces }) => replaces && 11,
  fields: {
    postId: field.id(parsePostId),
    choices: choice.list().where((choices) => choices.length > 0),
    isLate: field.boolean.orElse(false),
    /** `choices` are those of the user's vote, and one more. */
    addsChoice: field.flag,
    /** The poll is changeable, and has counted an earlier vote of the user. */
    replaces: field.flag,
  },
  fingerprint: ['postId', 'choices'],
  conflictKey: ({ postId }) => postId,
  decide({ postId, choices, isLate, addsChoice, replaces }, state: PollsState) {
    if (isLate) return reject('poll-ended');
    // The count shows that no other choice was added in the meantime.
    if (replaces || (addsChoice && choices.length === (state.addedChoices?.[postId] ?? 0) + 2))
      return accept({ type: 'VoteReplaced', postId }, { type: 'PollVoted', postId, choices });
    return state.votedIn?.has(postId) ? reject('already-voted') : accept({ type: 'PollVoted', postId, choices });
  },
});

export type Vote = CommandOf<typeof vote>;

/** `closedAt` is set if the author ends the poll early. */
const endPoll = defineCommand('EndPoll', {
  format: 6,
  requiredFormat: ({ closedAt }) => (closedAt === undefined ? undefined : 11),
  fields: { postId: field.id(parsePostId), closedAt: field.integer.optional() },
  fingerprint: ['postId'],
  conflictKey: ({ postId }) => postId,
  decide: ({ postId, closedAt }, state: PollsState) =>
    state.openPolls?.has(postId) ? accept({ type: 'PollEnded', postId, ...(closedAt !== undefined && { closedAt }) }) : accept(),
});

const handlers: EventHandlers<PollsState> = {
  PostCreated: changeIfPostHas('poll', (state, { postId }) => (state.openPolls ??= new IdSet()).add(postId)),
  ...onFinalDeletion<PollsState>((state, postId) => state.openPolls?.delete(postId)),
  PollOpened: (state, { postId }) => (state.openPolls ??= new IdSet()).add(postId),
  PollRemoved: (state, { postId }) => state.openPolls?.delete(postId),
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
