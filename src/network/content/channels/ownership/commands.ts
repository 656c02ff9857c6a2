import { accept, defineCommand, reject, type EventHandlers } from '../../../../actors/decider.ts';
import { limits } from '../../../../config/limits.ts';
import type { UserEvent } from '../../../../events/event-types.ts';
import { field } from '../../../../events/fields.ts';
import type { UserId } from '../../../../events/ids.ts';
import { byField, checkChannelCommand, type ChannelState } from '../state.ts';

export interface OwnershipState extends ChannelState {
  /** The managers, longest-serving first. */
  seniority: readonly UserId[] | null;
  chosenOwner: UserId | null;
}

/** The managers who cannot own the channel, because they have not joined it or have deleted their account. Their own actors know that. */
export const ineligibleField = field.userId.list(limits.channelManagersMax);

interface OwnersCommand {
  readonly by?: UserId;
  /** If it is absent, as in a migration, ownership is neither checked nor passed on. */
  readonly ineligible?: readonly UserId[];
}

/** `Membership.ownerId` has the same rule. */
export function findOwner({ seniority, chosenOwner }: OwnershipState, ineligible: readonly UserId[]): UserId | undefined {
  const eligible = seniority?.filter((id) => !ineligible.includes(id));
  return eligible?.find((id) => id === chosenOwner) ?? eligible?.[0];
}

/** The actor decides this, so that an owner loses their rights at the moment of a transfer. */
export const lacksOwnership = ({ by, ineligible }: OwnersCommand, state: OwnershipState): boolean =>
  by !== undefined && ineligible !== undefined && findOwner(state, ineligible) !== by;

/** Names the successor if the user, who is about to stop being a manager, is the owner. */
export function passOwnership({ by, ineligible }: OwnersCommand, userId: UserId, state: OwnershipState): UserEvent[] {
  const successor = ineligible && findOwner(state, ineligible) === userId && findOwner(state, [...ineligible, userId]);
  return successor ? [{ type: 'ChannelOwnerChanged', userId: successor, ...(by && { by }) }] : [];
}

const transferChannel = defineCommand('TransferChannel', {
  rateLimit: 'own-counter',
  format: 10,
  fields: { by: byField, userId: field.userId, ineligible: ineligibleField },
  fingerprint: ['userId'],
  decide(command, state: OwnershipState) {
    const { by, userId, ineligible } = command;
    if (findOwner(state, ineligible) === userId) return accept();
    if (lacksOwnership(command, state)) return reject('not-the-channel-owner');
    if (!state.managers?.has(userId) || ineligible.includes(userId)) return reject('user-not-a-channel-manager');
    return accept({ type: 'ChannelOwnerChanged', userId, ...(by && { by }) });
  },
});

const handlers: EventHandlers<OwnershipState> = {
  ChannelManagerAdded: (state, { userId }) => (state.seniority = [...(state.seniority ?? []), userId]),
  ChannelManagerRemoved(state, { userId }) {
    state.seniority &&= state.seniority.filter((id) => id !== userId);
    if (state.chosenOwner === userId) state.chosenOwner = null;
  },
  ChannelOwnerChanged: (state, { userId }) => (state.chosenOwner = userId),
};

export const ownershipCommands = {
  initial: { seniority: null, chosenOwner: null } as OwnershipState,
  rejections: ['not-the-channel-owner', 'user-not-a-channel-manager'],
  commands: [transferChannel],
  handlers,
  guard: checkChannelCommand,
} as const;
