import { parseUserId } from '../../../events/ids.ts';
import type { UserId } from '../../../events/ids.ts';
import { accept, parsed, reject } from '../../../actors/decider.ts';
import type { Changes, CommandEntry } from '../../../actors/decider.ts';
import { IdSet } from '../../../actors/id-set.ts';

export interface FollowState {
  followees: IdSet | undefined;
}

// That the followee exists was looked up by the gateway.
export type FollowUser = {
  readonly type: 'FollowUser';
  readonly followeeId: UserId;
  /** The read models show no such follow: a block or the followee has ended it, of which this actor was not told. So it is recorded once more. */
  readonly again?: true;
};
export type UnfollowUser = { readonly type: 'UnfollowUser'; readonly followeeId: UserId };

const rejections = ['cannot-follow-self'] as const;
type Entry<Command extends { readonly type: string }> = CommandEntry<
  Command,
  FollowState & { readonly userId: UserId },
  (typeof rejections)[number]
>;

const followUser: Entry<FollowUser> = {
  type: 'FollowUser',
  rateLimit: 'follows',
  format: 3,
  parse(body) {
    const followeeId = parsed(body['followeeId'], parseUserId);
    return followeeId && { type: 'FollowUser', followeeId, ...(body['again'] === true && { again: true }) };
  },
  fingerprintFields: ({ followeeId }) => [followeeId],
  conflictKey: ({ followeeId }) => followeeId,
  decide({ followeeId, again }, state) {
    if (followeeId === state.userId) return reject('cannot-follow-self');
    const known = state.followees?.has(followeeId);
    if (known && !again) return accept();
    // An end comes first, so that no follow is ever recorded of what is one already.
    if (known) return accept({ type: 'UserUnfollowed', followeeId }, { type: 'UserFollowed', followeeId });
    return accept({ type: 'UserFollowed', followeeId });
  },
};

const unfollowUser: Entry<UnfollowUser> = {
  type: 'UnfollowUser',
  rateLimit: 'unlimited',
  format: 3,
  parse(body) {
    const followeeId = parsed(body['followeeId'], parseUserId);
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

const changes: Changes<FollowState> = {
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
  changes,
} as const;
