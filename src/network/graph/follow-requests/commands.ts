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

// Followers are not part of the actor state. Each command therefore appends an event, whose effect depends on the order of the log.

const followerFields = { followerId: field.userId, byOperator: field.flag };

const acceptFollower = defineCommand('AcceptFollower', {
  format: 6,
  requiredFormat: ({ notifies }) => notifies && 11,
  fields: { ...followerFields, notifies: field.flag },
  fingerprint: ['followerId'],
  conflictKey: ({ followerId }) => followerId,
  decide: ({ followerId, notifies }, { userId }: ActorState) =>
    followerId === userId ? reject('cannot-follow-self') : accept({ type: 'FollowerAccepted', followerId, ...(notifies && { notifies }) }),
});

const removeFollower = defineCommand('RemoveFollower', {
  rateLimit: 'own-counter',
  format: 6,
  fields: followerFields,
  fingerprint: ['followerId'],
  conflictKey: ({ followerId }) => followerId,
  decide: ({ followerId }, { userId }: ActorState) =>
    followerId === userId ? reject('cannot-follow-self') : accept({ type: 'FollowerRemoved', followerId }),
});

const handlers: EventHandlers<LockState> = {
  AccountLocked: (state) => (state.locked = true),
  AccountUnlocked: (state) => (state.locked = false),
};

export const followRequestCommands = {
  initial: { locked: false } as LockState,
  rejections: [],
  commands: [changeLock, acceptFollower, removeFollower],
  handlers,
} as const;
