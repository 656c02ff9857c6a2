import { parseUserId, type UserId } from '../../../events/ids.ts';
import { accept, parseString, reject, type EventHandlers, type CommandDefinition } from '../../../actors/decider.ts';
import type { FollowState } from '../follows/commands.ts';
import { IdSet } from '../../../actors/id-set.ts';
import { parseMuteTiming, type MuteTiming } from '../relationships/mute-term.ts';

export interface BlocksState {
  blocked: IdSet | undefined;
  /** The expiry time of each temporary mute. */
  muteEnds: Record<UserId, number> | null;
}

export type BlockUser = { readonly type: 'BlockUser'; readonly otherId: UserId };
export type UnblockUser = { readonly type: 'UnblockUser'; readonly otherId: UserId };
export type MuteUser = { readonly type: 'MuteUser'; readonly otherId: UserId } & MuteTiming;
export type UnmuteUser = { readonly type: 'UnmuteUser'; readonly otherId: UserId } & MuteTiming;

const rejections = ['cannot-block-self', 'cannot-mute-self'] as const;
type BlockCommandDefinition<Command extends { readonly type: string }> = CommandDefinition<
  Command,
  BlocksState & { readonly userId: UserId },
  (typeof rejections)[number]
>;

function userCommand<Command extends BlockUser | UnblockUser | MuteUser | UnmuteUser>(
  type: Command['type'],
  decide: BlockCommandDefinition<Command>['decide'],
): BlockCommandDefinition<Command> {
  return {
    type,
    format: 4,
    parse(body) {
      const otherId = parseString(body['otherId'], parseUserId);
      return otherId && ({ type, otherId } as Command);
    },
    fingerprintFields: ({ otherId }) => [otherId],
    conflictKey: ({ otherId }) => otherId,
    decide,
  };
}

const blockUser = userCommand<BlockUser>('BlockUser', ({ otherId }, { userId, blocked }) => {
  if (otherId === userId) return reject('cannot-block-self');
  return blocked?.has(otherId) ? accept() : accept({ type: 'UserBlocked', blockedId: otherId });
});

const unblockUser = userCommand<UnblockUser>('UnblockUser', ({ otherId }, { userId, blocked }) => {
  if (otherId === userId) return reject('cannot-block-self');
  return blocked?.has(otherId) ? accept({ type: 'UserUnblocked', blockedId: otherId }) : accept();
});

function muteCommand<Command extends MuteUser | UnmuteUser>(
  type: Command['type'],
  decide: BlockCommandDefinition<Command>['decide'],
): BlockCommandDefinition<Command> {
  const plain = userCommand<Command>(type, (command, state) =>
    command.otherId === state.userId ? reject('cannot-mute-self') : decide(command, state),
  );
  return {
    ...plain,
    parse(body) {
      const [command, timing] = [plain.parse(body), parseMuteTiming(body)];
      return command && timing && { ...command, ...timing };
    },
    fingerprintFields: ({ otherId, term }) => (term ? [otherId, term.seconds] : [otherId]),
  };
}

// Permanent mutes are not part of the actor state. A duplicate mute therefore appends an event too, which the read models ignore.

const muteUser = muteCommand<MuteUser>('MuteUser', ({ otherId: mutedId, term }) => {
  const muted = { type: 'UserMuted', mutedId } as const;
  return term ? accept(muted, { type: 'MuteTimed', mutedId, until: term.until }) : accept(muted);
});

const unmuteUser = muteCommand<UnmuteUser>('UnmuteUser', ({ otherId: mutedId, due }, { muteEnds }) =>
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
  commands: [{ ...blockUser, rateLimit: 'unlimited' }, unblockUser, { ...muteUser, rateLimit: 'own-counter' }, unmuteUser],
  handlers,
} as const;
