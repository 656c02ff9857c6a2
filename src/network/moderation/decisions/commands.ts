import { accept, isStorable, parseString, reject, type EventHandlers, type CommandDefinition } from '../../../actors/decider.ts';
import type { UserEvent } from '../../../events/event-types.ts';
import { parseUserId, type UserId } from '../../../events/ids.ts';
import { limits } from '../../../config/limits.ts';
import { checkAccountStatus, type AccountState } from '../../identity/accounts/commands.ts';
import { hasSent, type MessagesState } from '../../messaging/direct-messages/commands.ts';
import { parseMessageId } from '../../messaging/direct-messages/events.ts';
import type { PostsState } from '../../content/posts/commands.ts';
import { parsePostId } from '../../model/post-id.ts';
import { parseReportId } from '../../model/report-id.ts';
import { areMeasures, commandLineDecisionId, isStrike, parseDecisionId, type DecisionFields, type DecisionId } from './events.ts';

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
type State = ModerationState & AccountState & PostsState & MessagesState;
type ModerationCommand<Type extends string, Fields> = CommandDefinition<
  { readonly type: Type } & Readonly<Fields>,
  State,
  (typeof rejections)[number]
>;

const common = { format: 6, conflictKey: () => undefined };

export interface Decide extends DecisionFields {
  readonly type: 'Decide';
  /** For optimistic concurrency: the last decision about this user that the moderator saw. */
  readonly seen: DecisionId | null;
}

const decide: ModerationCommand<'Decide', Decide> = {
  ...common,
  type: 'Decide',
  rateLimit: 'unlimited',
  parse: createParser('Decide', {
    decisionId: isDecisionId,
    by: isUserId,
    postId: (id) => id === null || parseString(id, parsePostId) !== undefined,
    measures: areMeasures,
    rule: isModerationText,
    words: isModerationText,
    until: (time) => time === null || Number.isSafeInteger(time),
    reportIds: (ids) => Array.isArray(ids) && ids.every((id) => parseString(id, parseReportId)),
    seen: (id) => id === null || isDecisionId(id),
  }),
  fingerprintFields: ({ by, postId, measures, rule, words, seen }) => [by, postId, measures, rule, words, seen],
  decide({ seen, ...decided }, state) {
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
    return accept({ ...decided, type: 'ModerationDecided' }, ...profileRemovals(decided), ...effectsOf(decided, state));
  },
};

function profileRemovals({ measures }: DecisionFields): UserEvent[] {
  const events: UserEvent[] = [];
  if (measures.includes('REMOVE_AVATAR')) events.push({ type: 'ProfileChanged', avatar: null });
  if (measures.includes('REMOVE_HEADER')) events.push({ type: 'ProfileChanged', header: null });
  if (measures.includes('CLEAR_PROFILE')) events.push({ type: 'ProfileChanged', bio: '', fields: [] });
  return events;
}

function effectsOf(
  { postId, measures }: DecisionFields,
  { posts, messages, standing, domainMeasure, moderated: { limitedBy } }: State,
): UserEvent[] {
  const events: UserEvent[] = [];
  if (measures.includes('DELETE') && postId && posts?.has(postId)) events.push({ type: 'PostDeleted', postId, byOperator: true });
  if (measures.includes('DELETE') && postId && messages?.has(postId))
    events.push({ type: 'MessageDeleted', messageId: parseMessageId(postId)! });
  if (measures.includes('LIMIT') && !limitedBy && domainMeasure !== 'limit') events.push({ type: 'AccountLimited' });
  if (measures.includes('UNLIMIT') && limitedBy) events.push({ type: 'AccountUnlimited' });
  if (measures.includes('SUSPEND') && standing === 'active') events.push({ type: 'AccountSuspended' });
  if (measures.includes('RESTORE') && standing === 'suspended') events.push({ type: 'AccountRestored' });
  return events;
}

const endMeasures: ModerationCommand<'EndMeasures', { decisionId: DecisionId }> = {
  ...common,
  type: 'EndMeasures',
  parse: createParser('EndMeasures', { decisionId: isDecisionId }),
  fingerprintFields: ({ decisionId }) => [decisionId],
  decide({ decisionId }, { moderated }) {
    const lifted = lift(decisionId, moderated);
    return lifted.length === 0 ? accept() : accept({ type: 'MeasuresEnded', decisionId }, ...lifted);
  },
};

const appeal: ModerationCommand<'Appeal', { decisionId: DecisionId; words: string }> = {
  ...common,
  type: 'Appeal',
  rateLimit: 'unlimited',
  parse: createParser('Appeal', { decisionId: isDecisionId, words: isModerationText }),
  fingerprintFields: ({ decisionId, words }) => [decisionId, words],
  decide: (command, { moderated }) =>
    moderated.appealable?.includes(command.decisionId) ? accept({ ...command, type: 'AppealMade' }) : reject('cannot-appeal'),
};

const resolveAppeal: ModerationCommand<'AnswerAppeal', { decisionId: DecisionId; by: UserId; granted: boolean; words: string }> = {
  ...common,
  type: 'AnswerAppeal',
  rateLimit: 'unlimited',
  parse: createParser('AnswerAppeal', { decisionId: isDecisionId, by: isUserId, granted: isBoolean, words: isModerationText }),
  fingerprintFields: ({ decisionId, by, granted, words }) => [decisionId, by, granted, words],
  decide(command, { standing, moderated }) {
    if (standing === 'deleted') return reject('account-deleted');
    if (!moderated.appealed?.includes(command.decisionId)) return reject('already-decided');
    return accept({ ...command, type: 'AppealAnswered' }, ...(command.granted ? lift(command.decisionId, moderated) : []));
  },
};

/** Lifts the limit or suspension, if this decision is still the one that imposes it. */
function lift(decisionId: DecisionId, { limitedBy, suspendedBy }: ModerationStatus): UserEvent[] {
  const events: UserEvent[] = [];
  if (limitedBy === decisionId) events.push({ type: 'AccountUnlimited' });
  if (suspendedBy === decisionId) events.push({ type: 'AccountRestored' });
  return events;
}

const addNote: ModerationCommand<'MakeNote', { by: UserId; words: string }> = {
  ...common,
  type: 'MakeNote',
  rateLimit: 'unlimited',
  parse: createParser('MakeNote', { by: isUserId, words: isModerationText }),
  fingerprintFields: ({ by, words }) => [by, words],
  decide: (command, state) => unlessDeleted(state, { ...command, type: 'NoteMade' }),
};

const setRole: ModerationCommand<'SetRole', { by: UserId; moderator: boolean }> = {
  ...common,
  type: 'SetRole',
  rateLimit: 'unlimited',
  parse: createParser('SetRole', { by: isUserId, moderator: isBoolean }),
  fingerprintFields: ({ by, moderator }) => [by, moderator],
  decide: ({ by, moderator }, state) =>
    moderator === (state.moderated.isModerator ?? false)
      ? accept()
      : unlessDeleted(state, { type: moderator ? 'RoleGiven' : 'RoleTaken', by }),
};

const recordResetLink: ModerationCommand<'RecordResetLink', { by: UserId | null }> = {
  ...common,
  type: 'RecordResetLink',
  rateLimit: 'unlimited',
  parse: createParser('RecordResetLink', { by: (id) => id === null || isUserId(id) }),
  fingerprintFields: ({ by }) => [by],
  decide: ({ by }, state) => unlessDeleted(state, { type: 'ResetLinkGiven', by }),
};

const deleteSuspendedAccount: ModerationCommand<'DeleteSuspendedAccount', object> = {
  ...common,
  type: 'DeleteSuspendedAccount',
  rateLimit: 'unlimited',
  parse: () => ({ type: 'DeleteSuspendedAccount' }),
  fingerprintFields: () => [],
  decide: (_, state) => unlessDeleted(state, { type: 'AccountDeleted' }),
};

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

/** Builds a command's `parse` function from a validator for each field. */
function createParser<Parsed extends { readonly type: string }>(
  type: NoInfer<Parsed['type']>,
  checks: NoInfer<Record<Exclude<keyof Parsed, 'type'>, (value: unknown) => boolean>>,
): (body: Readonly<Record<string, unknown>>) => Parsed | undefined {
  const fields = Object.entries<(value: unknown) => boolean>(checks);
  return (body) => {
    if (!fields.every(([name, isValid]) => isValid(body[name]))) return undefined;
    return { type, ...Object.fromEntries(fields.map(([name]) => [name, body[name]])) } as Parsed;
  };
}

function isDecisionId(value: unknown): boolean {
  return parseString(value, parseDecisionId) !== undefined;
}

function isUserId(value: unknown): boolean {
  return parseString(value, parseUserId) !== undefined;
}

function isBoolean(value: unknown): boolean {
  return typeof value === 'boolean';
}

function isModerationText(value: unknown): boolean {
  return typeof value === 'string' && value.length <= limits.moderationWordsBytesMax && isStorable(value);
}
