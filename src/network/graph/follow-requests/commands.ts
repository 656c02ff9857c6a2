import { accept, parseString, reject, type EventHandlers, type CommandDefinition } from '../../../actors/decider.ts';
import { parseUserId, type UserId } from '../../../events/ids.ts';

export interface LockState {
  locked: boolean;
}

const changeLock: CommandDefinition<{ readonly type: 'ChangeLock'; readonly locked: boolean }, LockState, never> = {
  type: 'ChangeLock',
  rateLimit: 'own-counter',
  format: 6,
  parse: ({ locked }) => (typeof locked === 'boolean' ? { type: 'ChangeLock', locked } : undefined),
  fingerprintFields: ({ locked }) => [locked],
  conflictKey: () => 'lock',
  decide: ({ locked }, state) => (locked === state.locked ? accept() : accept({ type: locked ? 'AccountLocked' : 'AccountUnlocked' })),
};

/** Followers are not part of the actor state. Each command therefore appends an event, whose effect depends on the order of the log. */
function followerCommand<const Type extends string>(
  type: Type,
  event: 'FollowerAccepted' | 'FollowerRemoved',
): CommandDefinition<{ readonly type: Type; readonly followerId: UserId }, { readonly userId: UserId }, 'cannot-follow-self'> {
  return {
    type,
    format: 6,
    parse(body) {
      const followerId = parseString(body['followerId'], parseUserId);
      return followerId && { type, followerId };
    },
    fingerprintFields: ({ followerId }) => [followerId],
    conflictKey: ({ followerId }) => followerId,
    decide: ({ followerId }, { userId }) => (followerId === userId ? reject('cannot-follow-self') : accept({ type: event, followerId })),
  };
}

const handlers: EventHandlers<LockState> = {
  AccountLocked: (state) => (state.locked = true),
  AccountUnlocked: (state) => (state.locked = false),
};

export const followRequestCommands = {
  initial: { locked: false } as LockState,
  rejections: [],
  commands: [
    changeLock,
    followerCommand('AcceptFollower', 'FollowerAccepted'),
    { ...followerCommand('RemoveFollower', 'FollowerRemoved'), rateLimit: 'own-counter' },
  ],
  handlers,
} as const;
