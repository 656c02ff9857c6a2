import { accept, defineCommand } from '../../../actors/decider.ts';
import type { UserEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import type { UserId } from '../../../events/ids.ts';
import type { BlocksState } from '../../graph/blocks/commands.ts';
import { checkChannelCommand, type ChannelState } from '../channels/state.ts';

/** The first step of an admission. It replaces an earlier invitation, which may have lapsed. `completeAdmission` takes the other steps. */
export const beginAdmission = ({ invitedManagers }: ChannelState, userId: UserId): UserEvent => ({
  type: 'ChannelInvitationSent',
  userId,
  admitsAs: invitedManagers?.has(userId) ? 'MANAGER' : 'MEMBER',
});

/** The account already exists, so a refusal is recorded too. Otherwise, the admission would stay unfinished forever. */
const admitGuest = defineCommand('AdmitGuest', {
  rateLimit: 'unlimited',
  format: 9,
  fields: { userId: field.userId, inviterId: field.userId },
  fingerprint: ['userId'],
  decide: ({ userId, inviterId }, state: ChannelState & BlocksState) =>
    state.managers?.has(inviterId) && !state.blocked?.has(userId)
      ? accept(beginAdmission(state, userId))
      : accept({ type: 'FollowerRemoved', followerId: userId }),
});

export const channelAdmissionCommands = {
  initial: {},
  rejections: [],
  commands: [admitGuest],
  handlers: {},
  guard: checkChannelCommand,
} as const;
