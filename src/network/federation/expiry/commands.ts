import { accept, parseString, type CommandDefinition } from '../../../actors/decider.ts';
import type { PostsState } from '../../content/posts/commands.ts';
import type { AccountState } from '../../identity/accounts/commands.ts';
import { parsePostId, type PostId } from '../../model/post-id.ts';

export type ExpirePost = { readonly type: 'ExpirePost'; readonly postId: PostId };

const expirePost: CommandDefinition<ExpirePost, PostsState & AccountState, never> = {
  type: 'ExpirePost',
  rateLimit: 'unlimited',
  format: 7,
  parse(body) {
    const postId = parseString(body['postId'], parsePostId);
    return postId && { type: 'ExpirePost', postId };
  },
  fingerprintFields: ({ postId }) => [postId],
  conflictKey: ({ postId }) => postId,
  decide: ({ postId }, { isRemote, posts }) =>
    isRemote && posts?.has(postId) ? accept({ type: 'PostDeleted', postId }, { type: 'PostExpired', postId }) : accept(),
};

export const expiryCommands = {
  initial: {},
  rejections: [],
  commands: [expirePost],
  handlers: {},
  // The posts of suspended accounts expire too.
  guard: (_: unknown, { registered, standing }: AccountState) => (registered && standing !== 'deleted' ? undefined : 'user-not-found'),
} as const;
