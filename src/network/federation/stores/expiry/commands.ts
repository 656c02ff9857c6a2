import { accept, defineCommand } from '../../../../actors/decider.ts';
import { field } from '../../../../events/fields.ts';
import type { PostsState } from '../../../content/posts/commands.ts';
import type { AccountState } from '../../../identity/accounts/commands.ts';
import { parsePostId } from '../../../model/values/post-id.ts';

const expirePost = defineCommand('ExpirePost', {
  rateLimit: 'unlimited',
  format: 7,
  fields: { postId: field.id(parsePostId) },
  fingerprint: ['postId'],
  conflictKey: ({ postId }) => postId,
  decide({ postId }, { isRemote, posts, removedPosts }: PostsState & AccountState) {
    if (!isRemote) return accept();
    // `PostExpired` would let its server bring a removed post back.
    if (removedPosts?.has(postId)) return accept({ type: 'PostPurged', postId });
    return posts?.has(postId) ? accept({ type: 'PostDeleted', postId }, { type: 'PostExpired', postId }) : accept();
  },
});

export const expiryCommands = {
  initial: {},
  rejections: [],
  commands: [expirePost],
  handlers: {},
  // The posts of suspended accounts expire too.
  guard: (_: unknown, { registered, standing }: AccountState) => (registered && standing !== 'deleted' ? undefined : 'user-not-found'),
} as const;
