import { accept, defineCommand, reject, type CommandOf, type EventHandlers } from '../../../actors/decider.ts';
import { field } from '../../../events/fields.ts';
import type { UserEvent } from '../../../events/event-types.ts';
import { checkAccountStatus, type AccountState } from '../../identity/accounts/commands.ts';
import { hasSent, type MessagesState } from '../../messaging/direct-messages/commands.ts';
import { parseMessageId } from '../../messaging/direct-messages/events.ts';
import {
  commandLineDecisionId,
  decisionFields,
  isStrike,
  moderationText,
  parseDecisionId,
  type DecisionFields,
  type DecisionId,
} from './events.ts';
import type { ChannelState } from '../../content/channels/state.ts';
import { type PostRemoved, removalFields } from '../../content/removals/events.ts';
import { type RemovalsState, decideRemoval, removalAuthorityOf } from '../../content/removals/commands.ts';

// These commands go to the actor of the user they concern. The use case has already checked the sender's permission.

interface ModerationStatus {
  readonly isModerator?: boolean;
  readonly lastDecision?: DecisionId;
  /** The latest decision that imposed each action. An earlier decision's expiry therefore does not lift it. */
  readonly limitedBy?: DecisionId | null;
  readonly suspendedBy?: DecisionId | null;
  readonly appealable?: readonly DecisionId[];
  readonly appealed?: readonly DecisionId[];
}

/** Replace `moderated` instead of mutating it: most users share the initial object. */
export interface ModerationState {
  moderated: ModerationStatus;
}

const rejections = ['already-decided', 'cannot-appeal', 'account-deleted', 'post-not-found', 'restricted-by-domain'] as const;
type State = ModerationState & AccountState & RemovalsState & MessagesState;

const decide = defineCommand('Decide', {
  rateLimit: 'unlimited',
  format: 6,
  fields: {
    ...decisionFields,
    /** Set if `DELETE` removes the post in a way that can be undone. */
    removal: field.record({ channelId: removalFields.channelId }).optional(),
    /** For optimistic concurrency: the last decision about this user that the moderator saw. */
    seen: field.id(parseDecisionId).orNull(),
  },
  fingerprint: ['by', 'postId', 'measures', 'rule', 'words', 'seen'],
  decide({ seen, removal, ...decided }, state: State) {
    const { postId, measures } = decided;
    if (seen !== (state.moderated.lastDecision ?? null)) return reject('already-decided');
    // Reports outlive an account, and can still be closed.
    if (state.standing === 'deleted' && measures.length > 0) return reject('account-deleted');
    if (postId && !state.posts?.has(postId) && !state.deletedPosts?.has(postId) && !hasSent(state, postId)) return reject('post-not-found');
    if (
      (state.domainMeasure === 'limit' && measures.includes('UNLIMIT')) ||
      (state.domainMeasure === 'suspend' && measures.includes('RESTORE'))
    )
      return reject('restricted-by-domain');
    return accept(
      { ...decided, type: 'ModerationDecided' },
      ...profileRemovals(decided),
      ...postRemoval(decided, removal, state),
      ...effectsOf(decided, state),
    );
  },
});

export type Decide = CommandOf<typeof decide>;

function profileRemovals({ measures }: DecisionFields): UserEvent[] {
  const events: UserEvent[] = [];
  if (measures.includes('REMOVE_AVATAR')) events.push({ type: 'ProfileChanged', avatar: null });
  if (measures.includes('REMOVE_HEADER')) events.push({ type: 'ProfileChanged', header: null });
  if (measures.includes('CLEAR_PROFILE')) events.push({ type: 'ProfileChanged', bio: '', fields: [] });
  return events;
}

function postRemoval(
  { postId, measures, by, decisionId }: DecisionFields,
  removal: Pick<PostRemoved, 'channelId'> | undefined,
  state: State,
): UserEvent[] {
  if (!postId || !measures.includes('DELETE')) return [];
  if (removal) return decideRemoval({ postId, authority: 'STAFF', by, decisionId, ...removal }, state);
  return state.posts?.has(postId) ? [{ type: 'PostDeleted', postId, byOperator: true }] : [];
}

function effectsOf(
  { postId, measures }: DecisionFields,
  { messages, standing, domainMeasure, moderated: { limitedBy } }: State,
): UserEvent[] {
  const events: UserEvent[] = [];
  if (measures.includes('DELETE') && postId && messages?.has(postId))
    events.push({ type: 'MessageDeleted', messageId: parseMessageId(postId)! });
  if (measures.includes('LIMIT') && !limitedBy && domainMeasure !== 'limit') events.push({ type: 'AccountLimited' });
  if (measures.includes('UNLIMIT') && limitedBy) events.push({ type: 'AccountUnlimited' });
  if (measures.includes('SUSPEND') && standing === 'active') events.push({ type: 'AccountSuspended' });
  if (measures.includes('RESTORE') && standing === 'suspended') events.push({ type: 'AccountRestored' });
  return events;
}

const endMeasures = defineCommand('EndMeasures', {
  format: 6,
  fields: { decisionId: field.id(parseDecisionId) },
  fingerprint: ['decisionId'],
  decide({ decisionId }, state: State) {
    const { limitedBy, suspendedBy } = state.moderated;
    return [limitedBy, suspendedBy].includes(decisionId)
      ? accept({ type: 'MeasuresEnded', decisionId }, ...lift(decisionId, state))
      : accept();
  },
});

const appeal = defineCommand('Appeal', {
  rateLimit: 'unlimited',
  format: 6,
  fields: { decisionId: field.id(parseDecisionId), words: moderationText },
  fingerprint: ['decisionId', 'words'],
  decide: (command, { moderated }: State) =>
    moderated.appealable?.includes(command.decisionId) ? accept({ ...command, type: 'AppealMade' }) : reject('cannot-appeal'),
});

const resolveAppeal = defineCommand('AnswerAppeal', {
  rateLimit: 'unlimited',
  format: 6,
  fields: {
    decisionId: field.id(parseDecisionId),
    by: field.userId,
    granted: field.boolean,
    words: moderationText,
    /** The post that the decision removed, if it can still be restored. */
    restores: field.record({ postId: removalFields.postId, channelId: removalFields.channelId }).optional(),
  },
  fingerprint: ['decisionId', 'by', 'granted', 'words'],
  decide({ restores, ...command }, state: State & Partial<ChannelState>) {
    const { standing, moderated, channel } = state;
    if (standing === 'deleted') return reject('account-deleted');
    if (!moderated.appealed?.includes(command.decisionId)) return reject('already-decided');
    const lifted = command.granted ? lift(command.decisionId, state) : [];
    if (channel && lifted.length > 0) lifted.unshift({ type: 'ChannelModerated', by: command.by });
    if (command.granted && restores && removalAuthorityOf(state, restores.postId) === 'STAFF')
      lifted.push({ type: 'PostRestored', ...restores, authority: 'STAFF', by: command.by });
    return accept({ ...command, type: 'AppealAnswered' }, ...lifted);
  },
});

/** Lifts the limit or suspension, if this decision is still the one that imposes it. An account that a migration has deleted stays hidden. */
function lift(decisionId: DecisionId, state: State & { readonly deferredDeletion?: object | null }): UserEvent[] {
  const { limitedBy, suspendedBy } = state.moderated;
  const events: UserEvent[] = [];
  if (limitedBy === decisionId) events.push({ type: 'AccountUnlimited' });
  if (suspendedBy === decisionId && !state.deferredDeletion) events.push({ type: 'AccountRestored' });
  return events;
}

const addNote = defineCommand('MakeNote', {
  rateLimit: 'unlimited',
  format: 6,
  fields: { by: field.userId, words: moderationText },
  fingerprint: ['by', 'words'],
  decide: (command, state: State) => unlessDeleted(state, { ...command, type: 'NoteMade' }),
});

const setRole = defineCommand('SetRole', {
  rateLimit: 'unlimited',
  format: 6,
  fields: { by: field.userId, moderator: field.boolean },
  fingerprint: ['by', 'moderator'],
  decide: ({ by, moderator }, state: State) =>
    moderator === (state.moderated.isModerator ?? false)
      ? accept()
      : unlessDeleted(state, { type: moderator ? 'RoleGiven' : 'RoleTaken', by }),
});

const recordResetLink = defineCommand('RecordResetLink', {
  rateLimit: 'unlimited',
  format: 6,
  fields: { by: field.userId.orNull() },
  fingerprint: ['by'],
  decide: ({ by }, state: State) => unlessDeleted(state, { type: 'ResetLinkGiven', by }),
});

const deleteSuspendedAccount = defineCommand('DeleteSuspendedAccount', {
  rateLimit: 'unlimited',
  format: 6,
  fields: {},
  fingerprint: [],
  decide: (_, state: State) => unlessDeleted(state, { type: 'AccountDeleted' }),
});

function unlessDeleted({ standing }: State, event: UserEvent) {
  return standing === 'deleted' ? reject('account-deleted') : accept(event);
}

const handlers: EventHandlers<ModerationState> = {
  ModerationDecided: (state, { decisionId, measures }) =>
    updateModerated(state, ({ appealable = [] }) => ({
      lastDecision: decisionId,
      ...(measures.includes('LIMIT') && { limitedBy: decisionId }),
      ...(measures.includes('SUSPEND') && { suspendedBy: decisionId }),
      ...(isStrike(measures) && { appealable: [...appealable, decisionId] }),
    })),
  AccountSuspended: (state) =>
    updateModerated(state, ({ suspendedBy, appealable = [] }) =>
      suspendedBy ? {} : { suspendedBy: commandLineDecisionId, appealable: [...appealable, commandLineDecisionId] },
    ),
  AccountRestored: (state) =>
    updateModerated(state, ({ appealable, appealed }) => ({
      suspendedBy: null,
      appealable: without(commandLineDecisionId, appealable),
      appealed: without(commandLineDecisionId, appealed),
    })),
  AccountUnlimited: (state) => updateModerated(state, () => ({ limitedBy: null })),
  AccountDeleted: (state) => updateModerated(state, () => ({ limitedBy: null, suspendedBy: null, appealable: [], isModerator: false })),
  AppealMade: (state, { decisionId }) =>
    updateModerated(state, ({ appealable, appealed = [] }) => ({
      appealable: without(decisionId, appealable),
      appealed: [...appealed, decisionId],
    })),
  AppealAnswered: (state, { decisionId }) => updateModerated(state, ({ appealed }) => ({ appealed: without(decisionId, appealed) })),
  RoleGiven: (state) => updateModerated(state, () => ({ isModerator: true })),
  RoleTaken: (state) => updateModerated(state, () => ({ isModerator: false })),
};

export const moderationCommands = {
  initial: { moderated: {} } as ModerationState,
  rejections,
  commands: [decide, endMeasures, appeal, resolveAppeal, addNote, setRole, recordResetLink, deleteSuspendedAccount],
  handlers,
  // These commands are also allowed for suspended and deleted accounts. Each one checks the account status itself.
  guard: (command: { readonly type: string }, { registered, isRemote }: AccountState) =>
    checkAccountStatus(command, { registered, isRemote, standing: 'active' }),
} as const;

function updateModerated(state: ModerationState, update: (before: ModerationStatus) => ModerationStatus): void {
  state.moderated = { ...state.moderated, ...update(state.moderated) };
}

function without(id: DecisionId, ids: readonly DecisionId[] = []): DecisionId[] {
  return ids.filter((other) => other !== id);
}
