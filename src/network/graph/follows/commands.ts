import { accept, defineCommand, reject, type ActorState, type EventHandlers } from '../../../actors/decider.ts';
import { field } from '../../../events/fields.ts';
import { IdSet } from '../../../actors/id-set.ts';

export interface FollowState {
  followees: IdSet | undefined;
}

const rejections = ['cannot-follow-self'] as const;

// The gateway has already checked that the followee exists.
const followUser = defineCommand('FollowUser', {
  rateLimit: 'follows',
  format: 3,
  fields: {
    followeeId: field.userId,
    /**
     * Records the follow even if the actor state already has it. The followee may have removed or blocked the follower, which this actor
     * cannot see.
     */
    again: field.flag,
  },
  fingerprint: ['followeeId'],
  conflictKey: ({ followeeId }) => followeeId,
  decide({ followeeId, again }, state: FollowState & ActorState) {
    if (followeeId === state.userId) return reject('cannot-follow-self');
    const isFollowing = state.followees?.has(followeeId);
    if (isFollowing && !again) return accept();
    // Unfollow first, so that follows and unfollows of one user always alternate in the stream.
    if (isFollowing) return accept({ type: 'UserUnfollowed', followeeId }, { type: 'UserFollowed', followeeId });
    return accept({ type: 'UserFollowed', followeeId });
  },
});

const unfollowUser = defineCommand('UnfollowUser', {
  rateLimit: 'unlimited',
  format: 3,
  fields: { followeeId: field.userId, byOperator: field.flag },
  fingerprint: ['followeeId'],
  conflictKey: ({ followeeId }) => followeeId,
  decide({ followeeId }, state: FollowState & ActorState) {
    if (followeeId === state.userId) return reject('cannot-follow-self');
    if (!state.followees?.has(followeeId)) return accept();
    return accept({ type: 'UserUnfollowed', followeeId });
  },
});

const handlers: EventHandlers<FollowState> = {
  UserFollowed(state, { followeeId }) {
    (state.followees ??= new IdSet()).add(followeeId);
  },
  UserUnfollowed(state, { followeeId }) {
    state.followees?.delete(followeeId);
  },
};

export const followCommands = {
  initial: { followees: undefined } as FollowState,
  rejections,
  commands: [followUser, unfollowUser],
  handlers,
} as const;
