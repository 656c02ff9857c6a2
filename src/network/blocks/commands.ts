import type { UserEvent } from '../../events/event-types.ts';
import { parseUserId } from '../../events/ids.ts';
import type { UserId } from '../../events/ids.ts';
import { accept, parsed, reject } from '../../actors/decider.ts';
import type { Changes, CommandEntry } from '../../actors/decider.ts';
import type { FollowState } from '../follows/commands.ts';
import { IdSet } from '../../actors/id-set.ts';

export interface BlocksState {
  blocked: IdSet | undefined;
}

export type BlockUser = { readonly type: 'BlockUser'; readonly otherId: UserId };
export type UnblockUser = { readonly type: 'UnblockUser'; readonly otherId: UserId };
export type MuteUser = { readonly type: 'MuteUser'; readonly otherId: UserId };
export type UnmuteUser = { readonly type: 'UnmuteUser'; readonly otherId: UserId };

const rejections = ['cannot-block-self', 'cannot-mute-self'] as const;
type Entry<Command extends { readonly type: string }> = CommandEntry<
  Command,
  BlocksState & { readonly userId: UserId },
  (typeof rejections)[number]
>;

function towards<Command extends BlockUser | UnblockUser | MuteUser | UnmuteUser>(
  type: Command['type'],
  decide: Entry<Command>['decide'],
): Entry<Command> {
  return {
    type,
    format: 4,
    parse(body) {
      const otherId = parsed(body['otherId'], parseUserId);
      return otherId && ({ type, otherId } as Command);
    },
    wish: ({ otherId }) => [otherId],
    topic: ({ otherId }) => otherId,
    decide,
  };
}

const blockUser = towards<BlockUser>('BlockUser', ({ otherId }, { userId, blocked }) => {
  if (otherId === userId) return reject('cannot-block-self');
  return blocked?.has(otherId) ? accept() : accept({ type: 'UserBlocked', blockedId: otherId });
});

const unblockUser = towards<UnblockUser>('UnblockUser', ({ otherId }, { userId, blocked }) => {
  if (otherId === userId) return reject('cannot-block-self');
  return blocked?.has(otherId) ? accept({ type: 'UserUnblocked', blockedId: otherId }) : accept();
});

// No decision depends on whom somebody mutes. So one that changes nothing is recorded too, and the read models ignore it.

const mute = (eventOf: (mutedId: UserId) => UserEvent): Entry<MuteUser | UnmuteUser>['decide'] => {
  return ({ otherId }, { userId }) => (otherId === userId ? reject('cannot-mute-self') : accept(eventOf(otherId)));
};
const muteUser = towards<MuteUser>(
  'MuteUser',
  mute((mutedId) => ({ type: 'UserMuted', mutedId })),
);
const unmuteUser = towards<UnmuteUser>(
  'UnmuteUser',
  mute((mutedId) => ({ type: 'UserUnmuted', mutedId })),
);

const changes: Changes<BlocksState & FollowState> = {
  UserBlocked(state, { blockedId }) {
    (state.blocked ??= new IdSet()).add(blockedId);
    state.followees?.delete(blockedId);
  },
  UserUnblocked(state, { blockedId }) {
    state.blocked?.delete(blockedId);
  },
};

export const blocks = {
  initial: { blocked: undefined } as BlocksState,
  rejections,
  commands: [blockUser, unblockUser, muteUser, unmuteUser],
  changes,
} as const;
