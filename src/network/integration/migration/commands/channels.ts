import { accept, defineCommand, type Decision } from '../../../../actors/decider.ts';
import { field } from '../../../../events/fields.ts';
import { updateChannel } from '../../../content/channels/commands.ts';
import type { OwnershipState } from '../../../content/channels/ownership/commands.ts';
import { setChannelRole } from '../../../content/channels/role-commands.ts';
import { checkChannelCommand, type ChannelState } from '../../../content/channels/state.ts';
import type { BlocksState } from '../../../graph/blocks/commands.ts';
import { channelAccesses, channelPostings } from '../../../model/values/channel.ts';
import { memberRoles } from '../rows/types.ts';
import { subjectOf, type MigrationState } from './state.ts';
import { operatorOnly } from '../../../model/values/operator-flag.ts';
import type { ChannelLinksState } from '../../../content/channel-links/commands.ts';

/** Like `MigrateProfile`. */
const migrateChannel = defineCommand('MigrateChannel', {
  rateLimit: 'unlimited',
  format: 9,
  fields: {
    version: field.integer,
    profile: field.record({ name: field.nonEmptyText.optional(), bio: field.text.optional() }),
    access: field.oneOf(channelAccesses).optional(),
    posting: field.oneOf(channelPostings).optional(),
  },
  fingerprint: ['version'],
  decide: ({ version, ...changes }, state: MigrationState & ChannelState) =>
    version === state.profileVersion ? asMigrated(updateChannel.decide({ ...changes, type: 'UpdateChannel' }, state)) : accept(),
});

/** Makes an open channel private. Its members stay, and the sender then narrows its posts. */
const closeChannel = defineCommand('CloseChannel', {
  rateLimit: 'unlimited',
  format: 11,
  fields: { access: field.oneOf(['APPROVAL', 'INVITATION'] as const), byOperator: operatorOnly },
  fingerprint: ['access'],
  decide({ access }, { channel, channelLinks }: ChannelState & ChannelLinksState) {
    if (channel!.access !== 'OPEN') return accept();
    // A link to an open channel may have been published, and would now admit anyone who has it.
    const ended = (channelLinks ?? []).map(({ code }) => ({ type: 'ChannelLinkEnded', code }) as const);
    return asMigrated(accept({ type: 'ChannelRulesChanged', access, posting: channel!.posting }, { type: 'AccountLocked' }, ...ended));
  },
});

/** A new member has followed the channel before. */
const migrateRole = defineCommand('MigrateRole', {
  rateLimit: 'unlimited',
  format: 9,
  fields: {
    userId: field.userId,
    role: field.oneOf([...memberRoles, 'NONE'] as const),
    isWaiting: field.flag,
    /** It lets the command reach a suspended channel. */
    byOperator: field.flag,
  },
  fingerprint: ['userId', 'role'],
  // The managers share a limit.
  conflictKey: ({ userId, role }) => (role === 'MANAGER' ? undefined : userId),
  decide(command, state: MigrationState & OwnershipState & BlocksState) {
    const { userId, role } = command;
    const [ofRole, ofBan, isBanned] = [subjectOf('role', userId), subjectOf('block', userId), state.blocked?.has(userId)];
    const change = () => setChannelRole.decide({ ...command, type: 'SetChannelRole', absent: [] }, state);
    // A demotion does not protect a member from a removal. The role stays settled, so no row can make them a manager again.
    if (role === 'NONE' && !isBanned && state.settled?.has(ofRole) && !state.managers?.has(userId)) return change();
    // Only a lifted ban overrides a ban. A member could otherwise escape it by leaving and joining again.
    if ((isBanned && role !== 'NONE') || state.settled?.has(role === 'BANNED' ? ofBan : ofRole)) return accept();
    const decision = asMigrated(change(), ofRole);
    return isBanned ? asMigrated(decision, ofBan) : decision;
  },
});

function asMigrated<Reason extends string>(decision: Decision<Reason>, subject?: string): Decision<Reason> {
  if (!decision.accepted || decision.events.length === 0) return decision;
  return accept(...decision.events, { type: 'RowMigrated', ...(subject && { subject }) });
}

export const channelCommands = {
  initial: {},
  rejections: [],
  commands: [migrateChannel, closeChannel, migrateRole],
  handlers: {},
  // A channel that a row may still restore is suspended, but must be up to date when it returns.
  guard: (command: { readonly type: string }, state: ChannelState & { readonly deferredDeletion?: object | null }) =>
    checkChannelCommand(state.deferredDeletion ? { ...command, byOperator: true } : command, state),
} as const;
