import { accept, type CommandOf, defineCommand, reject } from '../../../actors/decider.ts';
import { limits } from '../../../config/limits.ts';
import type { UserEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import type { UserId } from '../../../events/ids.ts';
import type { ChannelState } from '../../content/channels/state.ts';
import type { BlocksState } from '../../graph/blocks/commands.ts';
import type { ModerationState } from '../decisions/commands.ts';
import { type ChannelMeasure, channelMeasures, decisionFields, moderationText } from '../decisions/events.ts';

// These commands go to the channel's actor, which keeps its decisions and appeals as the actor of a user does.

type State = ChannelState & BlocksState & ModerationState;

const { decisionId, by, rule, words, reportIds } = decisionFields;

const measuresWithManager = new Set<ChannelMeasure>(['REPLACE_MANAGERS', 'APPOINT_MANAGER', 'TRANSFER_OWNERSHIP']);

/** The use case has checked that `by` is staff. */
const decideChannel = defineCommand('DecideChannel', {
  rateLimit: 'unlimited',
  format: 9,
  fields: {
    decisionId,
    by,
    rule,
    words,
    reportIds,
    measures: field.oneOf(channelMeasures).list(),
    managerId: field.userId.optional(),
    /** For `APPOINT_MANAGER`: the managers who cannot act. */
    absent: field.userId.list(limits.channelManagersMax).optional(),
    /** For `CLEAR_PROFILE`: the name that replaces the present one. */
    name: field.nonEmptyText.where((name) => name.length <= limits.nameBytesMax).optional(),
  },
  isValid: ({ measures, managerId, name }) =>
    measures.some((measure) => measuresWithManager.has(measure)) === (managerId !== undefined) &&
    measures.includes('CLEAR_PROFILE') === (name !== undefined),
  fingerprint: (command) => [command.by, command.measures, command.managerId ?? null, command.rule, command.words],
  decide(command, state: State) {
    const { managerId, absent: _absent, name: _name, ...decided } = command;
    // Reports outlive a channel, and can still be closed.
    if (state.standing === 'deleted' && command.measures.length > 0) return reject('channel-not-found');
    const refusal = managerId && checkManager(command, managerId, state);
    if (refusal) return reject(refusal);
    const measures = command.measures.filter((measure) => measure !== (state.standing === 'suspended' ? 'SUSPEND' : 'RESTORE'));
    if (measures.length === 0 && (command.measures.length > 0 || command.reportIds.length === 0)) return accept();
    return accept(
      { ...decided, type: 'ModerationDecided', postId: null, measures, until: null, channel: managerId ? { managerId } : {} },
      ...measures.flatMap((measure) => effectsOf(measure, command, state)),
    );
  },
});

export type DecideChannel = CommandOf<typeof decideChannel>;

interface Decision {
  readonly by: UserId;
  readonly measures: readonly ChannelMeasure[];
  readonly managerId?: UserId;
  readonly absent?: readonly UserId[];
  readonly name?: string;
}

const otherManagers = ({ managers }: State, except: readonly UserId[]) =>
  ((managers?.toArray() ?? []) as UserId[]).filter((id) => !except.includes(id));

function checkManager(decision: Decision, managerId: UserId, state: State) {
  if (decision.measures.includes('TRANSFER_OWNERSHIP')) return state.managers?.has(managerId) ? undefined : 'user-not-a-channel-manager';
  // A ban gives way only to staff who take over an open channel themselves. Otherwise, it has overtaken this command.
  const isTakeover = decision.measures.includes('REPLACE_MANAGERS') && managerId === decision.by && state.channel!.access === 'OPEN';
  if (state.blocked?.has(managerId) && !isTakeover) return 'user-not-in-channel';
  if (!decision.measures.includes('APPOINT_MANAGER')) return undefined;
  if (otherManagers(state, [...(decision.absent ?? []), managerId]).length > 0) return 'not-a-channel-manager';
  return otherManagers(state, [managerId]).length >= limits.channelManagersMax ? 'too-many-channel-managers' : undefined;
}

function effectsOf(measure: ChannelMeasure, decision: Decision, state: State): UserEvent[] {
  const userId = decision.managerId!;
  const promotion = (): UserEvent[] => (state.managers?.has(userId) ? [] : [{ type: 'ChannelManagerAdded', userId }]);
  switch (measure) {
    case 'APPOINT_MANAGER':
      return promotion();
    case 'REPLACE_MANAGERS':
      return [
        ...otherManagers(state, [userId]).map((id) => ({ type: 'ChannelManagerRemoved', userId: id }) as const),
        ...(state.blocked?.has(userId) ? [{ type: 'UserUnblocked', blockedId: userId } as const] : []),
        ...promotion(),
      ];
    case 'TRANSFER_OWNERSHIP':
      return [{ type: 'ChannelOwnerChanged', userId, byStaff: true }];
    case 'CLEAR_PROFILE':
      return [{ type: 'ProfileChanged', name: decision.name!, bio: '', avatar: null }];
    case 'SUSPEND':
    case 'RESTORE':
      return [{ type: 'ChannelModerated', by: decision.by }, { type: measure === 'SUSPEND' ? 'AccountSuspended' : 'AccountRestored' }];
    case 'DELETE':
      return [{ type: 'AccountDeleted' }];
  }
}

const appealForChannel = defineCommand('AppealForChannel', {
  rateLimit: 'unlimited',
  format: 9,
  fields: { decisionId, by, words: moderationText },
  fingerprint: ['decisionId', 'by', 'words'],
  decide: (command, { managers, moderated }: State) =>
    managers?.has(command.by) && moderated.appealable?.includes(command.decisionId)
      ? accept({ ...command, type: 'AppealMade' })
      : reject('cannot-appeal'),
});

export const channelCaseCommands = {
  initial: {},
  rejections: ['channel-not-found', 'not-a-channel-manager', 'user-not-in-channel', 'too-many-channel-managers', 'cannot-appeal'],
  commands: [decideChannel, appealForChannel],
  handlers: {},
  // These commands also reach a suspended or deleted channel.
  guard: (_: unknown, { channel }: ChannelState) => (channel === null ? 'channel-not-found' : undefined),
} as const;
