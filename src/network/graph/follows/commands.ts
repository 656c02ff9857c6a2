import { parseUserId, type UserId } from '../../../events/ids.ts';
import { accept, parseString, reject, type EventHandlers, type CommandDefinition } from '../../../actors/decider.ts';
import { IdSet } from '../../../actors/id-set.ts';

export interface FollowState {
  followees: IdSet | undefined;
}

// The gateway has already checked that the followee exists.
export type FollowUser = {
  readonly type: 'FollowUser';
  readonly followeeId: UserId;
  /**
   * Records the follow even if the actor state already has it. The followee may have removed or blocked the follower, which this actor
   * cannot see.
   */
  readonly again?: true;
};
export type UnfollowUser = { readonly type: 'UnfollowUser'; readonly followeeId: UserId };

const rejections = ['cannot-follow-self'] as const;
type FollowCommandDefinition<Command extends { readonly type: string }> = CommandDefinition<
  Command,
  FollowState & { readonly userId: UserId },
  (typeof rejections)[number]
>;

const followUser: FollowCommandDefinition<FollowUser> = {
  type: 'FollowUser',
  rateLimit: 'follows',
  format: 3,
  parse(body) {
    const followeeId = parseString(body['followeeId'], parseUserId);
    return followeeId && { type: 'FollowUser', followeeId, ...(body['again'] === true && { again: true }) };
  },
  fingerprintFields: ({ followeeId }) => [followeeId],
  conflictKey: ({ followeeId }) => followeeId,
  decide({ followeeId, again }, state) {
    if (followeeId === state.userId) return reject('cannot-follow-self');
    const isFollowing = state.followees?.has(followeeId);
    if (isFollowing && !again) return accept();
    // Unfollow first, so that follows and unfollows of one user always alternate in the stream.
    if (isFollowing) return accept({ type: 'UserUnfollowed', followeeId }, { type: 'UserFollowed', followeeId });
    return accept({ type: 'UserFollowed', followeeId });
  },
};

const unfollowUser: FollowCommandDefinition<UnfollowUser> = {
  type: 'UnfollowUser',
  rateLimit: 'unlimited',
  format: 3,
  parse(body) {
    const followeeId = parseString(body['followeeId'], parseUserId);
    return followeeId && { type: 'UnfollowUser', followeeId };
  },
  fingerprintFields: ({ followeeId }) => [followeeId],
  conflictKey: ({ followeeId }) => followeeId,
  decide({ followeeId }, state) {
    if (followeeId === state.userId) return reject('cannot-follow-self');
    if (!state.followees?.has(followeeId)) return accept();
    return accept({ type: 'UserUnfollowed', followeeId });
  },
};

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
