import { parseUserId, type UserId } from '../../../events/ids.ts';
import {
  accept,
  defineCommand,
  parseString,
  reject,
  type ActorState,
  type CommandDefinition,
  type Decision,
  type EventHandlers,
} from '../../../actors/decider.ts';
import { field } from '../../../events/fields.ts';
import type { FollowState } from '../follows/commands.ts';
import { IdSet } from '../../../actors/id-set.ts';
import { parseMuteTiming, type MuteTiming } from '../relationships/mute-term.ts';

export interface BlocksState {
  blocked: IdSet | undefined;
  /** The expiry time of each temporary mute. */
  muteEnds: Record<UserId, number> | null;
}

const rejections = ['cannot-block-self', 'cannot-mute-self'] as const;

const blockUser = defineCommand('BlockUser', {
  rateLimit: 'unlimited',
  format: 4,
  fields: { otherId: field.userId },
  fingerprint: ['otherId'],
  conflictKey: ({ otherId }) => otherId,
  decide({ otherId }, { userId, blocked }: BlocksState & ActorState) {
    if (otherId === userId) return reject('cannot-block-self');
    return blocked?.has(otherId) ? accept() : accept({ type: 'UserBlocked', blockedId: otherId });
  },
});

const unblockUser = defineCommand('UnblockUser', {
  format: 4,
  fields: { otherId: field.userId },
  fingerprint: ['otherId'],
  conflictKey: ({ otherId }) => otherId,
  decide({ otherId }, { userId, blocked }: BlocksState & ActorState) {
    if (otherId === userId) return reject('cannot-block-self');
    return blocked?.has(otherId) ? accept({ type: 'UserUnblocked', blockedId: otherId }) : accept();
  },
});

type MuteCommand<Type> = { readonly type: Type; readonly otherId: UserId } & MuteTiming;

function muteCommand<const Type extends string>(
  type: Type,
  decide: (command: MuteCommand<Type>, state: BlocksState) => Decision<never>,
): CommandDefinition<MuteCommand<Type>, BlocksState & ActorState, 'cannot-mute-self'> {
  return {
    type,
    format: 4,
    parse(body) {
      const [otherId, timing] = [parseString(body['otherId'], parseUserId), parseMuteTiming(body)];
      return otherId && timing && { type, otherId, ...timing };
    },
    fingerprintFields: ({ otherId, term }) => (term ? [otherId, term.seconds] : [otherId]),
    conflictKey: ({ otherId }) => otherId,
    decide: (command, state) => (command.otherId === state.userId ? reject('cannot-mute-self') : decide(command, state)),
  };
}

// Permanent mutes are not part of the actor state. A duplicate mute therefore appends an event too, which the read models ignore.

const muteUser = muteCommand('MuteUser', ({ otherId: mutedId, term }) => {
  const muted = { type: 'UserMuted', mutedId } as const;
  return term ? accept(muted, { type: 'MuteTimed', mutedId, until: term.until }) : accept(muted);
});

const unmuteUser = muteCommand('UnmuteUser', ({ otherId: mutedId, due }, { muteEnds }) =>
  due === undefined || due === muteEnds?.[mutedId] ? accept({ type: 'UserUnmuted', mutedId }) : accept(),
);

const handlers: EventHandlers<BlocksState & FollowState> = {
  UserBlocked(state, { blockedId }) {
    (state.blocked ??= new IdSet()).add(blockedId);
    state.followees?.delete(blockedId);
  },
  UserMuted: (state, { mutedId }) => delete state.muteEnds?.[mutedId],
  MuteTimed: (state, { mutedId, until }) => ((state.muteEnds ??= {})[mutedId] = until),
  UserUnmuted: (state, { mutedId }) => delete state.muteEnds?.[mutedId],
  UserUnblocked(state, { blockedId }) {
    state.blocked?.delete(blockedId);
  },
};

export const blockCommands = {
  initial: { blocked: undefined, muteEnds: null } as BlocksState,
  rejections,
  commands: [blockUser, unblockUser, { ...muteUser, rateLimit: 'own-counter' }, unmuteUser],
  handlers,
} as const;
