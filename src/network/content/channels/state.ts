import type { AccountState } from '../../identity/accounts/commands.ts';
import type { ChannelRules } from '../../model/values/channel.ts';
import { IdSet } from '../../../actors/id-set.ts';
import type { EventHandlers } from '../../../actors/decider.ts';
import { field } from '../../../events/fields.ts';
import type { UserId } from '../../../events/ids.ts';
import type { NotifyDefault } from '../notify-defaults/events.ts';
import type { OperatorFlag } from '../../model/values/operator-flag.ts';

/** The state of a channel's actor. Members are not part of it, so a channel of any size costs the same. */
export interface ChannelState extends AccountState {
  /** Null in the actor of a user. */
  channel: ChannelRules | null;
  /** Null until one is recorded, and off until then. */
  notifyDefault: NotifyDefault | null;
  managers: IdSet | undefined;
  invited: IdSet | undefined;
  /** Those of `invited` who become managers when they join. */
  invitedManagers: IdSet | undefined;
  /** The users who declined an invitation, and have not been admitted since. */
  declined: IdSet | undefined;
}

export const initialChannelState = {
  channel: null,
  notifyDefault: null,
  managers: undefined,
  invited: undefined,
  invitedManagers: undefined,
  declined: undefined,
} as ChannelState;

export const channelHandlers: EventHandlers<ChannelState> = {
  ChannelCreated(state, { access, posting }) {
    state.registered = true;
    state.channel = { access, posting };
  },
  ChannelRulesChanged: (state, { access, posting }) => (state.channel = { access, posting }),
  ChannelNotifyDefaultSet: (state, { setting }) => (state.notifyDefault = setting),
  ChannelManagerAdded: (state, { userId }) => (state.managers ??= new IdSet()).add(userId),
  ChannelManagerRemoved: (state, { userId }) => state.managers?.delete(userId),
  ChannelInvitationSent(state, { userId, admitsAs }) {
    (state.invited ??= new IdSet()).add(userId);
    if (admitsAs === 'MANAGER') (state.invitedManagers ??= new IdSet()).add(userId);
    else state.invitedManagers?.delete(userId);
  },
  ChannelInvitationAnswered(state, { userId, accepted }) {
    if (!accepted) (state.declined ??= new IdSet()).add(userId);
  },
  FollowerAccepted(state, event) {
    endInvitation(state, event);
    state.declined?.delete(event.followerId);
  },
  FollowerRemoved: endInvitation,
};

function endInvitation({ invited, invitedManagers }: ChannelState, { followerId }: { readonly followerId: UserId }): void {
  invited?.delete(followerId);
  invitedManagers?.delete(followerId);
}

/** The manager who sends a command. It is absent for a server key, and for staff. */
export const byField = field.userId.optional();

/** The actor decides this, so that a manager loses their rights at the moment when they are demoted. */
export function checkChannelCommand(
  { type, by, byOperator }: { readonly type: string; readonly by?: UserId | null } & OperatorFlag,
  { channel, standing, managers }: ChannelState,
) {
  if (type === 'CreateChannel') return standing === 'deleted' ? 'channel-not-found' : undefined;
  if (channel === null || standing === 'deleted') return 'channel-not-found';
  if (by && !managers?.has(by)) return 'not-a-channel-manager';
  return standing === 'suspended' && !byOperator ? 'channel-suspended' : undefined;
}
