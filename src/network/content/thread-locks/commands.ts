import { accept, defineCommand } from '../../../actors/decider.ts';
import { field } from '../../../events/fields.ts';
import { checkAccountStatus, type AccountState } from '../../identity/accounts/commands.ts';
import { checkChannelCommand, type ChannelState } from '../channels/state.ts';
import { lockFields } from './events.ts';

/** The sender has checked the authority. */
const lockThread = defineCommand('LockThread', {
  format: 10,
  fields: {
    ...lockFields,
    locked: field.boolean,
    /** The thread is in that state already. The actor only remembers the request, so that its retry cannot undo a later change. */
    changesNothing: field.flag,
  },
  fingerprint: ['threadId', 'locked'],
  conflictKey: ({ threadId }) => threadId,
  decide: ({ locked, changesNothing, ...lock }) =>
    changesNothing ? accept() : accept({ ...lock, type: locked ? 'ThreadLocked' : 'ThreadUnlocked' }),
});

export const threadLockCommands = {
  initial: {},
  rejections: [],
  commands: [lockThread],
  handlers: {},
  guard: ({ type }: { readonly type: string }, state: AccountState & ChannelState) =>
    state.channel ? checkChannelCommand({ type }, state) : checkAccountStatus({ type, byOperator: true }, state),
} as const;
