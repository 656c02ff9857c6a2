import { hash } from 'node:crypto';
import { accept, defineCommand, reject, type ActorState, type Decision, type EventHandlers } from '../../../actors/decider.ts';
import { IdSet } from '../../../actors/id-set.ts';
import { limits } from '../../../config/limits.ts';
import { field, type ValuesOf } from '../../../events/fields.ts';
import type { BlocksState } from '../../graph/blocks/commands.ts';
import { parsePostId } from '../../model/values/post-id.ts';
import { pinChannelPost, updateChannel, updateFields } from '../channels/commands.ts';
import { findOwner, ineligibleField, lacksOwnership, type OwnershipState } from '../channels/ownership/commands.ts';
import { admitToChannel, setChannelRole } from '../channels/role-commands.ts';
import { byField, checkChannelCommand } from '../channels/state.ts';
import type { PinsState } from '../pins/commands.ts';
import { progressFields, subjectFields, type Subject } from './events.ts';
import { changeTypes, subjectsOf, type Change } from './subjects.ts';

export interface RevertState extends ActorState {
  /** The unfinished revert. A channel runs one at a time. */
  revert: { readonly id: string; readonly batches: number } | null;
  /** The hashes of the subjects that have changed since it was requested. */
  changedDuringRevert: IdSet | undefined;
}

const hashOf = ({ kind, targetId }: Subject): string => hash('sha256', `${kind} ${targetId}`).slice(0, 32);

const requestChannelRevert = defineCommand('RequestChannelRevert', {
  rateLimit: 'own-counter',
  format: 10,
  requiredFormat: ({ keepsAdmissions }) => keepsAdmissions && 11,
  fields: {
    by: byField,
    ineligible: ineligibleField,
    revertId: field.nonEmptyText,
    managerId: field.userId,
    since: field.integer,
    keepsAdmissions: field.flag,
  },
  fingerprint: ['managerId', 'since'],
  decide(command, state: RevertState & OwnershipState) {
    if (lacksOwnership(command, state)) return reject('not-the-channel-owner');
    const { ineligible: _ineligible, ...request } = command;
    return state.revert ? reject('channel-revert-in-progress') : accept({ ...request, type: 'ChannelRevertRequested' });
  },
});

/** If several gateways have worked on a batch, only the first one records it. */
const advanceChannelRevert = defineCommand('AdvanceChannelRevert', {
  rateLimit: 'unlimited',
  format: 10,
  fields: progressFields,
  fingerprint: ['revertId', 'batches'],
  decide: (command, { revert }: RevertState) =>
    revert?.id === command.revertId && command.batches === revert.batches + 1
      ? accept({ ...command, type: 'ChannelRevertAdvanced' })
      : accept(),
});

const stepFields = { revertId: field.nonEmptyText, undoes: field.integer };

/** A step has no effect if it is late or repeated, or if another decision has overtaken it. The sender reads the outcome from the log. */
function takeStep({ revertId, undoes }: ValuesOf<typeof stepFields>, subject: Subject, state: RevertState, change: Decision<string>) {
  const isDue = state.revert?.id === revertId && !state.changedDuringRevert?.has(hashOf(subject));
  return isDue && change.accepted ? accept(...change.events, { type: 'ChannelActionReverted', ...subject, undoes }) : accept();
}

const revertChannelRole = defineCommand('RevertChannelRole', {
  rateLimit: 'unlimited',
  format: 10,
  fields: {
    ...stepFields,
    userId: field.userId,
    role: field.oneOf(['NONE', 'MEMBER', 'MANAGER', 'BANNED'] as const),
    isMember: field.boolean,
    ineligible: ineligibleField,
  },
  fingerprint: ['revertId', 'userId'],
  // The managers share a limit.
  conflictKey: ({ userId, role }) => (role === 'MANAGER' ? undefined : userId),
  decide(command, state: RevertState & OwnershipState & BlocksState) {
    const { userId, role, isMember, ineligible } = command;
    if (findOwner(state, ineligible) === userId) return accept();
    const change =
      !isMember && (role === 'MEMBER' || role === 'MANAGER')
        ? admitToChannel.decide({ type: 'AdmitToChannel', userId, role, renews: true }, state)
        : setChannelRole.decide({ type: 'SetChannelRole', userId, role, absent: [] }, state);
    return takeStep(command, { kind: 'ROLE', targetId: userId }, state, change);
  },
});

const revertChannelPin = defineCommand('RevertChannelPin', {
  rateLimit: 'unlimited',
  format: 10,
  fields: { ...stepFields, postId: field.id(parsePostId), pinned: field.boolean, deleted: field.id(parsePostId).list(limits.pinsMax) },
  fingerprint: ['revertId', 'postId'],
  decide: (command, state: RevertState & PinsState) =>
    takeStep(
      command,
      { kind: 'PIN', targetId: command.postId },
      state,
      pinChannelPost.decide({ ...command, type: 'PinChannelPost' }, state),
    ),
});

const revertThreadLock = defineCommand('RevertThreadLock', {
  rateLimit: 'unlimited',
  format: 10,
  fields: { ...stepFields, threadId: field.id(parsePostId), locked: field.boolean },
  fingerprint: ['revertId', 'threadId'],
  conflictKey: ({ threadId }) => threadId,
  decide({ threadId, locked, ...step }, state: RevertState) {
    const change = accept({ type: locked ? 'ThreadLocked' : 'ThreadUnlocked', threadId, authority: 'MANAGER', channelId: state.userId });
    return takeStep(step, { kind: 'LOCK', targetId: threadId }, state, change);
  },
});

const revertChannelUpdate = defineCommand('RevertChannelUpdate', {
  rateLimit: 'unlimited',
  format: 10,
  fields: { ...stepFields, kind: subjectFields.kind, ...updateFields },
  fingerprint: ['revertId', 'kind'],
  decide: (command, state: RevertState & OwnershipState) =>
    takeStep(
      command,
      { kind: command.kind, targetId: state.userId },
      state,
      updateChannel.decide({ ...command, type: 'UpdateChannel' }, state),
    ),
});

function noteSubject(state: RevertState, subject: Subject): void {
  if (state.revert) (state.changedDuringRevert ??= new IdSet()).add(hashOf(subject));
}

function noteChange(state: RevertState, event: Change): void {
  if (state.revert) for (const subject of subjectsOf(event, state.userId)) noteSubject(state, subject);
}

const handlers: EventHandlers<RevertState> = {
  ChannelRevertRequested(state, { revertId }) {
    state.revert = { id: revertId, batches: 0 };
    state.changedDuringRevert = undefined;
  },
  ChannelRevertAdvanced(state, { revertId, batches, cursor }) {
    if (state.revert?.id !== revertId) return;
    state.revert = cursor ? { id: revertId, batches } : null;
    if (!cursor) state.changedDuringRevert = undefined;
  },
  ChannelActionLogged: noteSubject,
  ChannelActionReverted: noteSubject,
  ThreadLocked: (state, { threadId }) => noteSubject(state, { kind: 'LOCK', targetId: threadId }),
  ThreadUnlocked: (state, { threadId }) => noteSubject(state, { kind: 'LOCK', targetId: threadId }),
  ...Object.fromEntries(changeTypes.map((type) => [type, noteChange])),
};

export const channelLogCommands = {
  initial: { revert: null, changedDuringRevert: undefined } as RevertState,
  rejections: ['channel-revert-in-progress'],
  commands: [requestChannelRevert, advanceChannelRevert, revertChannelRole, revertChannelPin, revertThreadLock, revertChannelUpdate],
  handlers,
  guard: checkChannelCommand,
} as const;
