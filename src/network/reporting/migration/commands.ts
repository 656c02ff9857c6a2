import { accept, defineCommand, reject, type ActorState, type EventHandlers } from '../../../actors/decider.ts';
import { IdSet } from '../../../actors/id-set.ts';
import { field } from '../../../events/fields.ts';
import type { FollowState } from '../../graph/follows/commands.ts';
import { parsePostId } from '../../model/post-id.ts';

interface MigrationState {
  /** The users and posts that were followed or liked by a migration. They are kept forever, so that repeating it revives nothing. */
  migratedTargets: IdSet | undefined;
}

const migrateFollow = defineCommand('MigrateFollow', {
  rateLimit: 'unlimited',
  format: 8,
  fields: { followeeId: field.userId, originalTime: field.integer },
  fingerprint: ['followeeId'],
  conflictKey: ({ followeeId }) => followeeId,
  decide({ followeeId, originalTime }, { userId, followees, migratedTargets }: MigrationState & FollowState & ActorState) {
    if (followeeId === userId) return reject('cannot-follow-self');
    return followees?.has(followeeId) || migratedTargets?.has(followeeId)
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
  decide: ({ postId, authorId, originalTime }, { migratedTargets }: MigrationState) =>
    migratedTargets?.has(postId) ? accept() : accept({ type: 'PostLiked', postId, authorId, originalTime }),
});

function remember(state: MigrationState, target: string, originalTime: number | undefined): void {
  if (originalTime !== undefined) (state.migratedTargets ??= new IdSet()).add(target);
}

const handlers: EventHandlers<MigrationState> = {
  UserFollowed: (state, { followeeId, originalTime }) => remember(state, followeeId, originalTime),
  PostLiked: (state, { postId, originalTime }) => remember(state, postId, originalTime),
};

const initial: MigrationState = { migratedTargets: undefined };

export const migrationCommands = { initial, rejections: [], commands: [migrateFollow, migrateLike], handlers } as const;
