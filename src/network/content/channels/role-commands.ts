import { field } from '../../../events/fields.ts';
import { limits } from '../../../config/limits.ts';
import { type ChannelState, byField, checkChannelCommand } from './state.ts';
import { memberRoleField } from './events.ts';
import type { BlocksState } from '../../graph/blocks/commands.ts';
import type { UserId } from '../../../events/ids.ts';
import type { UserEvent } from '../../../events/event-types.ts';
import { defineCommand, reject, accept } from '../../../actors/decider.ts';
import { operatorOnly } from '../../model/values/operator-flag.ts';

// A user joins by following the channel, in their own stream. Everything else is recorded in the channel's stream, so that leaving ends a
// membership, a manager's rights and an invitation in one commit.

/** The managers who cannot act, because their account is suspended or deleted. Their own actors recorded that. */
const absentField = field.userId.list(limits.channelManagersMax);

type State = ChannelState & BlocksState;

const countManagers = ({ managers }: ChannelState, except: readonly UserId[]): number =>
  (managers?.size ?? 0) - [...new Set(except)].filter((id) => managers?.has(id)).length;

const isLastManager = (state: ChannelState, userId: UserId, absent: readonly UserId[]): boolean =>
  state.managers?.has(userId) === true && !absent.includes(userId) && countManagers(state, [...absent, userId]) === 0;

const demote = ({ managers }: ChannelState, userId: UserId): UserEvent[] =>
  managers?.has(userId) ? [{ type: 'ChannelManagerRemoved', userId }] : [];

const unban = ({ blocked }: State, userId: UserId): UserEvent[] =>
  blocked?.has(userId) ? [{ type: 'UserUnblocked', blockedId: userId }] : [];

const promote = ({ managers }: ChannelState, userId: UserId): UserEvent[] =>
  managers?.has(userId) ? [] : [{ type: 'ChannelManagerAdded', userId }];

/** An invited manager's place is reserved, so that their admission cannot fail at its last step. */
const hasRoomForManager = ({ managers, invitedManagers }: ChannelState, userId: UserId): boolean =>
  managers?.has(userId) || invitedManagers?.has(userId) || (managers?.size ?? 0) + (invitedManagers?.size ?? 0) < limits.channelManagersMax;

const setChannelRole = defineCommand('SetChannelRole', {
  rateLimit: 'own-counter',
  format: 8,
  fields: {
    by: byField,
    userId: field.userId,
    role: field.oneOf(['NONE', 'INVITED', 'MEMBER', 'MANAGER', 'BANNED'] as const),
    absent: absentField,
    /** The user has asked to join, so the two member roles also accept them. */
    isWaiting: field.flag,
    /** Staff send it, which they may only do for a channel without a manager. */
    ifUnmanaged: field.flag,
  },
  fingerprint: ['userId', 'role'],
  decide({ by, userId, role, absent, isWaiting, ifUnmanaged }, state: State) {
    if (ifUnmanaged && countManagers(state, [...absent, userId]) > 0) return reject('not-a-channel-manager');
    if (by && role !== 'MANAGER' && role !== 'INVITED' && isLastManager(state, userId, absent)) return reject('last-channel-manager');
    const removed = { type: 'FollowerRemoved', followerId: userId } as const;
    const accepted = isWaiting ? [{ type: 'FollowerAccepted', followerId: userId } as const] : [];
    switch (role) {
      case 'NONE':
        return accept(...demote(state, userId), removed, ...unban(state, userId));
      case 'BANNED':
        return state.blocked?.has(userId)
          ? accept()
          : accept(...demote(state, userId), removed, { type: 'UserBlocked', blockedId: userId });
      case 'INVITED':
        if (state.invited?.has(userId)) return accept();
        if ((state.invited?.size ?? 0) >= limits.channelInvitationsMax) return reject('too-many-channel-invitations');
        return accept(...unban(state, userId), { type: 'ChannelInvitationSent', userId });
      case 'MEMBER':
        return accept(...demote(state, userId), ...accepted);
      case 'MANAGER':
        // The ban overtook this command. It would otherwise give a manager's rights to someone who is not shown as one.
        if (state.blocked?.has(userId)) return reject('user-not-in-channel');
        return hasRoomForManager(state, userId) ? accept(...accepted, ...promote(state, userId)) : reject('too-many-channel-managers');
    }
  },
});

/** The product adds a user. Everything that can be refused is decided here, before the user's actor follows the channel. */
const admitToChannel = defineCommand('AdmitToChannel', {
  rateLimit: 'unlimited',
  format: 9,
  fields: { userId: field.userId, role: memberRoleField },
  fingerprint: ['userId', 'role'],
  fingerprintType: 'SetChannelRole',
  decide({ userId, role }, state: State) {
    const isManager = role === 'MANAGER';
    if (isManager && !hasRoomForManager(state, userId)) return reject('too-many-channel-managers');
    const isInvited = state.invited?.has(userId) && isManager === (state.invitedManagers?.has(userId) ?? false);
    const invited: UserEvent[] = isInvited ? [] : [{ type: 'ChannelInvitationSent', userId, admitsAs: role }];
    return accept(...(isManager ? [] : demote(state, userId)), ...unban(state, userId), ...invited);
  },
});

/** Sent after the user has followed the channel. It has no effect if the invitation was withdrawn in the meantime. */
const useChannelInvitation = defineCommand('UseChannelInvitation', {
  rateLimit: 'unlimited',
  format: 8,
  fields: { userId: field.userId },
  fingerprint: ['userId'],
  decide({ userId }, state: ChannelState) {
    if (!state.invited?.has(userId)) return accept();
    return accept({ type: 'FollowerAccepted', followerId: userId }, ...(state.invitedManagers?.has(userId) ? promote(state, userId) : []));
  },
});

/** `byOperator` lets it reach a suspended channel. */
const leaveChannel = defineCommand('LeaveChannel', {
  rateLimit: 'own-counter',
  format: 8,
  fields: { userId: field.userId, absent: absentField, byOperator: operatorOnly },
  fingerprint: ['userId'],
  decide({ userId, absent }, state: ChannelState) {
    if (isLastManager(state, userId, absent)) return reject('last-channel-manager');
    return accept(...demote(state, userId), { type: 'FollowerRemoved', followerId: userId });
  },
});

export const channelRoleCommands = {
  initial: {},
  rejections: [
    'not-a-channel-manager',
    'last-channel-manager',
    'too-many-channel-managers',
    'too-many-channel-invitations',
    'user-not-in-channel',
  ],
  commands: [setChannelRole, admitToChannel, useChannelInvitation, leaveChannel],
  handlers: {},
  guard: checkChannelCommand,
} as const;
