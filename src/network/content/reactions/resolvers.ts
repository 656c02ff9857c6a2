import type { Command } from '../../../actors/decider.ts';
import type { PostId } from '../../model/post-id.ts';
import type { UserId } from '../../../events/ids.ts';
import type { Marks } from '../../model/viewer-state.ts';
import type { PostRow } from '../../model/rows.ts';
import type { ReadModel } from '../../read-model.ts';
import type { Page, PageRange } from '../../../projections/pages.ts';
import { connectionOf, pageRange } from '../../../gateway/connections.ts';
import { postEdge } from '../../model/edges.ts';
import type { Edge, PageArguments } from '../../../gateway/connections.ts';
import type { AtLeast } from '../../model/read-your-writes.ts';
import type { Context } from '../../model/context.ts';
import { findPost } from '../../model/lookups.ts';
import { waitForAtLeast } from '../../model/read-your-writes.ts';
import { payloadOf, refused } from '../../model/payloads.ts';
import { sendCommand, viewerOf } from '../../../gateway/context.ts';
import type { Payload } from '../../model/graphql/payload.ts';
import { userConnection } from '../../identity/accounts/users-resolvers.ts';

interface ReactionInput {
  readonly id: string;
  readonly commandId?: string | null;
}

/** `postId`: of an accepted command. */
interface ReactionPayload extends Payload {
  readonly postId?: PostId;
}

type Reaction = 'LikePost' | 'UnlikePost' | 'Repost' | 'UndoRepost' | 'BookmarkPost' | 'RemoveBookmark';

const payload = {
  async post({ postId, position }: ReactionPayload, _: unknown, context: Context) {
    if (postId === undefined) return null;
    await waitForAtLeast(context, ['network'], position);
    return context.loaders.posts.load(postId);
  },
};
const payloadWithViewer = {
  ...payload,
  async viewer({ postId, position }: ReactionPayload, _: unknown, context: Context) {
    if (postId === undefined) return null;
    await waitForAtLeast(context, ['network'], position);
    return context.loaders.users.load(viewerOf(context));
  },
};

const to = (type: Reaction) => (_: unknown, args: { input: ReactionInput }, context: Context) => react(type, args.input, context);

/** Likes, reposts and bookmarks. */
export const reactions = {
  Query: {
    likedPosts: (_: unknown, args: PageArguments & AtLeast, context: Context) =>
      markedPosts('likes', args, context, (readModel, viewerId, range) => readModel.likedPosts(viewerId, range)),
    bookmarkedPosts: (_: unknown, args: PageArguments & AtLeast, context: Context) =>
      markedPosts('bookmarks', args, context, (readModel, viewerId, range) => readModel.bookmarkedPosts(viewerId, range)),
  },

  Mutation: {
    like: to('LikePost'),
    unlike: to('UnlikePost'),
    repost: to('Repost'),
    undoRepost: to('UndoRepost'),
    bookmark: to('BookmarkPost'),
    removeBookmark: to('RemoveBookmark'),
  },

  LikePayload: payloadWithViewer,
  RepostPayload: payloadWithViewer,
  BookmarkPayload: payload,

  Post: {
    viewerLikes: (post: PostRow, _: unknown, context: Context) => hasMark('liked', post, context),
    viewerReposted: (post: PostRow, _: unknown, context: Context) => hasMark('reposted', post, context),
    viewerBookmarked: (post: PostRow, _: unknown, context: Context) => hasMark('bookmarked', post, context),
    likedBy: ({ id }: PostRow, args: PageArguments, context: Context) => userConnection('likedBy', id, args, context),
    repostedBy: ({ id }: PostRow, args: PageArguments, context: Context) => userConnection('repostedBy', id, args, context),
  },

  PostEdge: {
    repostedBy({ node: { entry } }: Edge<PostRow>, _: unknown, context: Context) {
      return entry?.repostedBy ? context.loaders.shownUser(entry.repostedBy) : null;
    },
  },
};

function hasMark(mark: keyof Marks, post: PostRow, { viewerId, loaders }: Context): boolean | Promise<boolean> {
  return viewerId !== null && loaders.shownMark(post, mark);
}

async function markedPosts(
  kind: 'likes' | 'bookmarks',
  args: PageArguments & AtLeast,
  context: Context,
  read: (readModel: ReadModel, viewerId: UserId, range: PageRange) => Promise<Page<PostRow>>,
) {
  const { readModel, logId } = context.services;
  const viewerId = viewerOf(context);
  const range = pageRange(args, kind, logId);
  await waitForAtLeast(context, ['network'], args.atLeast);
  return connectionOf(await read(readModel, viewerId, range), logId, (row) => postEdge(kind, row));
}

async function react(type: Reaction, { id, commandId }: ReactionInput, context: Context): Promise<ReactionPayload> {
  viewerOf(context);
  const post = await findPost(id, context);
  if (post === undefined) return refused('post-not-found', 'input', 'id');
  if (type === 'Repost' && post.closed) return refused('post-closed', 'input', 'id');
  const command: Command = { type, postId: post.id, authorId: post.author.id };
  const result = await sendCommand(context, command, commandId);
  return { ...payloadOf(result, 'id'), ...(result.accepted ? { postId: post.id } : {}) };
}
