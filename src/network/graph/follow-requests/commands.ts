import { accept, defineCommand, reject, type ActorState, type EventHandlers } from '../../../actors/decider.ts';
import { field } from '../../../events/fields.ts';

export interface LockState {
  locked: boolean;
}

const changeLock = defineCommand('ChangeLock', {
  rateLimit: 'own-counter',
  format: 6,
  fields: { locked: field.boolean },
  fingerprint: ['locked'],
  conflictKey: () => 'lock',
  decide: ({ locked }, state: LockState) =>
    locked === state.locked ? accept() : accept({ type: locked ? 'AccountLocked' : 'AccountUnlocked' }),
});

/** Followers are not part of the actor state. Each command therefore appends an event, whose effect depends on the order of the log. */
// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- the inferred return type uses it
function followerCommand<const Type extends string>(type: Type, event: 'FollowerAccepted' | 'FollowerRemoved') {
  return defineCommand(type, {
    format: 6,
    fields: { followerId: field.userId, byOperator: field.flag },
    fingerprint: ['followerId'],
    conflictKey: ({ followerId }) => followerId,
    decide: ({ followerId }, { userId }: ActorState) =>
      followerId === userId ? reject('cannot-follow-self') : accept({ type: event, followerId }),
  });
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
