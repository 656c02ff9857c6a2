import { accept, defineCommand, reject, type ActorState, type EventHandlers } from '../../../actors/decider.ts';
import { IdSet } from '../../../actors/id-set.ts';
import { field } from '../../../events/fields.ts';
import type { FollowState } from '../../graph/follows/commands.ts';
import { parsePostId } from '../../model/values/post-id.ts';

interface MigrationState {
  /** The users and posts that were unfollowed or unliked, or liked by a migration. They are kept forever, so that no migration revives anything. */
  settledTargets: IdSet | undefined;
}

const migrateFollow = defineCommand('MigrateFollow', {
  rateLimit: 'unlimited',
  format: 8,
  fields: { followeeId: field.userId, originalTime: field.integer },
  fingerprint: ['followeeId'],
  conflictKey: ({ followeeId }) => followeeId,
  decide({ followeeId, originalTime }, { userId, followees, settledTargets }: MigrationState & FollowState & ActorState) {
    if (followeeId === userId) return reject('cannot-follow-self');
    return followees?.has(followeeId) || settledTargets?.has(followeeId)
      ? accept()
      : accept({ type: 'UserFollowed', followeeId, originalTime });
  },
});

const migrateLike = defineCommand('MigrateLike', {
  rateLimit: 'unlimited',
  format: 8,
  fields: { postId: field.id(parsePostId), authorId: field.userId, originalTime: field.integer },
  fingerprint: ['postId'],
  conflictKey: ({ postId }) => postId,
  decide: ({ postId, authorId, originalTime }, { settledTargets }: MigrationState) =>
    settledTargets?.has(postId) ? accept() : accept({ type: 'PostLiked', postId, authorId, originalTime }),
});

function remember(state: MigrationState, target: string): void {
  (state.settledTargets ??= new IdSet()).add(target);
}

const handlers: EventHandlers<MigrationState> = {
  UserUnfollowed: (state, { followeeId }) => remember(state, followeeId),
  PostUnliked: (state, { postId }) => remember(state, postId),
  PostLiked(state, { postId, originalTime }) {
    if (originalTime !== undefined) remember(state, postId);
  },
};

const initial: MigrationState = { settledTargets: undefined };

export const migrationCommands = { initial, rejections: [], commands: [migrateFollow, migrateLike], handlers } as const;
