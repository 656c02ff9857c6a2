import { accept, defineCommand, reject, type Decision } from '../../../../actors/decider.ts';
import type { UserEvent } from '../../../../events/event-types.ts';
import { field } from '../../../../events/fields.ts';
import type { BlocksState } from '../../../graph/blocks/commands.ts';
import type { FollowState } from '../../../graph/follows/commands.ts';
import { parseEmoji } from '../../../../text/emoji.ts';
import { parsePostId } from '../../../model/values/post-id.ts';
import { checkMigratedAccount, initialMigrationState, migrationHandlers, subjectOf, type MigrationState } from './state.ts';

// With `ends`, each of these commands ends what it would otherwise create. None has an effect on something that the user has changed.

const migrateFollow = defineCommand('MigrateFollow', {
  rateLimit: 'unlimited',
  format: 8,
  fields: {
    followeeId: field.userId,
    originalTime: field.integer,
    ends: field.flag,
    /** A migration has ended the follow from the other side, which this actor cannot see. */
    again: field.flag,
  },
  fingerprint: ['followeeId'],
  conflictKey: ({ followeeId }) => followeeId,
  decide({ followeeId, originalTime, ends, again }, state: MigrationState & FollowState) {
    if (followeeId === state.userId) return reject('cannot-follow-self');
    const subject = subjectOf('follow', followeeId);
    const [followed, unfollowed] = [
      { type: 'UserFollowed', followeeId, originalTime },
      { type: 'UserUnfollowed', followeeId },
    ] as const;
    if (!state.followees?.has(followeeId)) return ends || state.settled?.has(subject) ? accept() : accept(followed);
    if (ends) return end(state, subject, unfollowed);
    return again ? accept(unfollowed, followed) : accept();
  },
});

const migrateBlock = defineCommand('MigrateBlock', {
  rateLimit: 'unlimited',
  format: 9,
  fields: { blockedId: field.userId, ends: field.flag },
  fingerprint: ['blockedId'],
  conflictKey: ({ blockedId }) => blockedId,
  decide({ blockedId, ends }, state: MigrationState & BlocksState) {
    if (blockedId === state.userId) return reject('cannot-block-self');
    const subject = subjectOf('block', blockedId);
    if (ends) return end(state, subject, { type: 'UserUnblocked', blockedId });
    if (state.blocked?.has(blockedId)) return accept();
    return begin(state, subject, { type: 'UserBlocked', blockedId }, { type: 'RowMigrated', subject, isOwned: true });
  },
});

const reactionFields = { postId: field.id(parsePostId), authorId: field.userId, originalTime: field.integer, ends: field.flag };

const migrateLike = defineCommand('MigrateLike', {
  rateLimit: 'unlimited',
  format: 8,
  requiredFormat: ({ emoji }) => (emoji === undefined ? undefined : 11),
  fields: {
    ...reactionFields,
    emoji: field.id(parseEmoji).optional(),
    /** The like exists, and only gets the emoji. */
    changes: field.flag,
  },
  isValid: ({ emoji, changes }) => !changes || emoji !== undefined,
  fingerprint: ['postId'],
  conflictKey: ({ postId }) => postId,
  decide({ postId, authorId, originalTime, ends, emoji, changes }, state: MigrationState) {
    const subject = subjectOf('like', postId);
    if (ends) return end(state, subject, { type: 'PostUnliked', postId, authorId });
    const liked = { type: 'PostLiked', postId, authorId, originalTime, ...(emoji && { emoji }) } as const;
    if (changes) return state.migrated?.has(subject) ? accept(liked) : accept();
    return begin(state, subject, liked);
  },
});

const migrateRepost = defineCommand('MigrateRepost', {
  rateLimit: 'unlimited',
  format: 9,
  fields: { ...reactionFields, history: field.flag },
  fingerprint: ['postId'],
  conflictKey: ({ postId }) => postId,
  decide: ({ postId, authorId, originalTime, ends, history }, state: MigrationState) =>
    ends
      ? end(state, subjectOf('repost', postId), { type: 'RepostUndone', postId, authorId })
      : begin(state, subjectOf('repost', postId), { type: 'PostReposted', postId, authorId, originalTime, ...(history && { history }) }),
});

function begin({ migrated, settled }: MigrationState, subject: string, ...events: UserEvent[]): Decision<never> {
  return migrated?.has(subject) || settled?.has(subject) ? accept() : accept(...events);
}

function end({ migrated }: MigrationState, subject: string, event: UserEvent): Decision<never> {
  return migrated?.has(subject) ? accept(event, { type: 'RowMigrated', subject }) : accept();
}

export const relationCommands = {
  initial: initialMigrationState,
  rejections: [],
  commands: [migrateFollow, migrateBlock, migrateLike, migrateRepost],
  handlers: migrationHandlers,
  guard: checkMigratedAccount,
} as const;
