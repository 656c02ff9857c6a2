import { field } from '../../../events/fields.ts';
import { limits } from '../../../config/limits.ts';
import { type ChannelState, byField, checkChannelCommand } from './state.ts';
import { memberRoleField } from './events.ts';
import type { BlocksState } from '../../graph/blocks/commands.ts';
import type { UserId } from '../../../events/ids.ts';
import type { UserEvent } from '../../../events/event-types.ts';
import { defineCommand, reject, accept, type ActorState } from '../../../actors/decider.ts';
import { directCharge, ownCharge } from '../../instance/rate-limits/charges.ts';
import { operatorOnly } from '../../model/values/operator-flag.ts';
import { logAction } from '../channel-log/subjects.ts';
import { ineligibleField, lacksOwnership, passOwnership, type OwnershipState } from './ownership/commands.ts';

// A user joins by following the channel, in their own stream. Everything else is recorded in the channel's stream, so that leaving ends a
// membership, a manager's rights and an invitation in one commit.

/** The managers who cannot act, because their account is suspended or deleted. Their own actors recorded that. */
const absentField = field.userId.list(limits.channelManagersMax);

/** The manager who sent the invitation, and is told the answer. The actor does not keep the senders. */
const senderField = field.userId.optional();

/** The new invitation replaces one that the user already has, for example because that one has lapsed. */
const renewsField = field.flag;

const roleField = field.oneOf(['NONE', 'INVITED', 'MEMBER', 'MANAGER', 'BANNED'] as const);

/** The role that the gateway saw, since the actor does not know the members. Without it, nothing enters the channel's log. */
export const formerRoleField = field.oneOf(['NONE', 'INVITED', 'REQUESTED', 'MEMBER', 'MANAGER', 'BANNED'] as const).optional();

type State = OwnershipState & BlocksState;

interface RoleChange {
  readonly by?: UserId | null;
  readonly userId: UserId;
  readonly role: string;
  readonly formerRole?: string;
}

export function logRoleChange(
  { by, userId, role, formerRole }: RoleChange,
  { blocked, managers }: ChannelState & BlocksState,
): UserEvent[] {
  if (formerRole === undefined) return [];
  // Another command may have overtaken this one.
  let before = formerRole === 'BANNED' ? 'NONE' : formerRole;
  if (blocked?.has(userId)) before = 'BANNED';
  else if (before === 'MEMBER' || before === 'MANAGER') before = managers?.has(userId) ? 'MANAGER' : 'MEMBER';
  return before === role ? [] : [logAction(by, { kind: 'ROLE', targetId: userId, before, after: role })];
}

const countManagers = ({ managers }: ChannelState, except: readonly UserId[]): number =>
  (managers?.size ?? 0) - [...new Set(except)].filter((id) => managers?.has(id)).length;

const isLastManager = (state: ChannelState, userId: UserId, absent: readonly UserId[]): boolean =>
  state.managers?.has(userId) === true && !absent.includes(userId) && countManagers(state, [...absent, userId]) === 0;

const demote = ({ managers }: ChannelState, userId: UserId): UserEvent[] =>
  managers?.has(userId) ? [{ type: 'ChannelManagerRemoved', userId }] : [];

const unban = ({ blocked }: State, userId: UserId): UserEvent[] =>
  blocked?.has(userId) ? [{ type: 'UserUnblocked', blockedId: userId }] : [];

const promote = ({ managers }: ChannelState, userId: UserId, notifies?: true): UserEvent[] =>
  managers?.has(userId) ? [] : [{ type: 'ChannelManagerAdded', userId, ...(notifies && { notifies }) }];

/** An invited manager's place is reserved, so that their admission cannot fail at its last step. */
const hasRoomForManager = ({ managers, invitedManagers }: ChannelState, userId: UserId): boolean =>
  managers?.has(userId) || invitedManagers?.has(userId) || (managers?.size ?? 0) + (invitedManagers?.size ?? 0) < limits.channelManagersMax;

export const setChannelRole = defineCommand('SetChannelRole', {
  rateLimit: {
    charges: ({ userId, role }, sender) => [
      ownCharge('SetChannelRole', sender),
      ...(role === 'INVITED' ? [directCharge(sender, userId)] : []),
    ],
  },
  format: 8,
  requiredFormat: ({ notifiesOfPromotion }) => notifiesOfPromotion && 11,
  fields: {
    by: byField,
    userId: field.userId,
    role: roleField,
    absent: absentField,
    /** The user has asked to join, so the two member roles also accept them. */
    isWaiting: field.flag,
    /** Staff may only send it to a channel without a manager. No gateway sets this, because staff send `DecideChannel`. */
    ifUnmanaged: field.flag,
    /** The command invites the user or answers their request, and they are to be notified. */
    notifies: field.flag,
    /** How many of the channel's invitations have lapsed with their sender's rights, if that matters. See visibility/invitations-sql.ts. */
    lapsedCount: field.integer.optional(),
    renews: renewsField,
    formerRole: formerRoleField,
    ineligible: ineligibleField.optional(),
    notifiesOfPromotion: field.flag,
  },
  fingerprint: ['userId', 'role'],
  decide(command, state: State & ActorState) {
    const { by, userId, role, absent, isWaiting, ifUnmanaged, notifies, lapsedCount = 0, renews, ineligible } = command;
    if (ifUnmanaged && countManagers(state, [...absent, userId]) > 0) return reject('not-a-channel-manager');
    const demotes = role !== 'MANAGER' && role !== 'INVITED' && state.managers?.has(userId);
    if (demotes && by && isLastManager(state, userId, absent)) return reject('last-channel-manager');
    if (demotes && by !== userId && !ineligible?.includes(userId) && lacksOwnership(command, state)) return reject('not-the-channel-owner');
    const record = (...events: UserEvent[]) =>
      events.length === 0
        ? accept()
        : accept(...events, ...logRoleChange(command, state), ...(demotes ? passOwnership(command, userId, state) : []));
    const removed = { type: 'FollowerRemoved', followerId: userId } as const;
    const accepted = isWaiting ? [{ type: 'FollowerAccepted', followerId: userId } as const] : [];
    const answered = notifies ? [{ type: 'ChannelRequestAnswered', userId, accepted: isWaiting === true } as const] : [];
    switch (role) {
      case 'NONE':
        return record(...demote(state, userId), removed, ...unban(state, userId), ...answered);
      case 'BANNED':
        return state.blocked?.has(userId)
          ? accept()
          : record(...demote(state, userId), removed, { type: 'UserBlocked', blockedId: userId }, ...answered);
      case 'INVITED':
        if (state.invited?.has(userId) && !renews) return accept();
        if (by && state.declined?.has(userId)) return reject('channel-invitation-declined');
        if ((state.invited?.size ?? 0) - lapsedCount >= limits.channelInvitationsMax) return reject('too-many-channel-invitations');
        return record(...unban(state, userId), { type: 'ChannelInvitationSent', userId, ...(notifies && { by: by ?? state.userId }) });
      case 'MEMBER':
        return record(...demote(state, userId), ...accepted, ...answered);
      case 'MANAGER':
        // The ban overtook this command. It would otherwise give a manager's rights to someone who is not shown as one.
        if (state.blocked?.has(userId)) return reject('user-not-in-channel');
        return hasRoomForManager(state, userId)
          ? record(...accepted, ...promote(state, userId, command.notifiesOfPromotion), ...answered)
          : reject('too-many-channel-managers');
    }
  },
});

/** The product adds a user. Everything that can be refused is decided here, before the user's actor follows the channel. */
export const admitToChannel = defineCommand('AdmitToChannel', {
  rateLimit: 'unlimited',
  format: 9,
  fields: { userId: field.userId, role: memberRoleField, renews: renewsField, formerRole: formerRoleField },
  fingerprint: ['userId', 'role'],
  fingerprintType: 'SetChannelRole',
  decide(command, state: State) {
    const { userId, role, renews } = command;
    const isManager = role === 'MANAGER';
    if (isManager && !hasRoomForManager(state, userId)) return reject('too-many-channel-managers');
    const isInvited = !renews && state.invited?.has(userId) && isManager === (state.invitedManagers?.has(userId) ?? false);
    const invited: UserEvent[] = isInvited ? [] : [{ type: 'ChannelInvitationSent', userId, admitsAs: role }];
    return accept(...(isManager ? [] : demote(state, userId)), ...unban(state, userId), ...invited, ...logRoleChange(command, state));
  },
});

/** Gateways of 0.6.0 send this instead of `NoteChannelRequest`. */
const keepChannelRole = defineCommand('KeepChannelRole', {
  rateLimit: 'unlimited',
  format: 10,
  fields: { userId: field.userId, role: roleField },
  fingerprint: ['userId', 'role'],
  fingerprintType: 'SetChannelRole',
  decide: () => accept(),
});

/** Sent after the user has followed the channel. It has no effect if the invitation was withdrawn in the meantime. */
const useChannelInvitation = defineCommand('UseChannelInvitation', {
  rateLimit: 'unlimited',
  format: 8,
  fields: { userId: field.userId, senderId: senderField },
  fingerprint: ['userId'],
  conflictKey: ({ userId }) => userId,
  decide({ userId, senderId }, state: ChannelState) {
    if (!state.invited?.has(userId)) return accept();
    const events: UserEvent[] = [{ type: 'FollowerAccepted', followerId: userId }];
    if (state.invitedManagers?.has(userId)) events.push(...promote(state, userId));
    if (senderId) events.push({ type: 'ChannelInvitationAnswered', userId, accepted: true, senderId });
    return accept(...events);
  },
});

/** `byOperator` lets it reach a suspended channel. */
const leaveChannel = defineCommand('LeaveChannel', {
  rateLimit: 'own-counter',
  format: 8,
  fields: {
    userId: field.userId,
    absent: absentField,
    byOperator: operatorOnly,
    /** The user was shown an invitation, so leaving is their answer. */
    declines: field.flag,
    senderId: senderField,
    ineligible: ineligibleField.optional(),
  },
  fingerprint: ['userId'],
  decide(command, state: State) {
    const { userId, absent, declines, senderId } = command;
    if (isLastManager(state, userId, absent)) return reject('last-channel-manager');
    const events: UserEvent[] = [...demote(state, userId), { type: 'FollowerRemoved', followerId: userId }];
    if (declines && state.invited?.has(userId))
      events.push({ type: 'ChannelInvitationAnswered', userId, accepted: false, ...(senderId && { senderId }) });
    return accept(...events, ...passOwnership({ ...command, by: userId }, userId, state));
  },
});

/** Unlike leaving, it keeps the channel's links valid for the user. It has no effect if a promotion has overtaken it. */
const withdrawChannelRequest = defineCommand('WithdrawChannelRequest', {
  rateLimit: 'own-counter',
  format: 10,
  fields: { userId: field.userId, byOperator: operatorOnly },
  fingerprint: ['userId'],
  fingerprintType: 'LeaveChannel',
  decide: ({ userId }, { managers }: ChannelState) =>
    managers?.has(userId) ? accept() : accept({ type: 'FollowerRemoved', followerId: userId, withdrawn: true }),
});

export const channelRoleCommands = {
  initial: {},
  rejections: [
    'not-a-channel-manager',
    'last-channel-manager',
    'too-many-channel-managers',
    'too-many-channel-invitations',
    'channel-invitation-declined',
    'user-not-in-channel',
  ],
  commands: [setChannelRole, admitToChannel, keepChannelRole, useChannelInvitation, leaveChannel, withdrawChannelRequest],
  handlers: {},
  guard: checkChannelCommand,
} as const;
