import DataLoader from 'dataloader';
import { pageRange } from '../../../gateway/connections.ts';
import { sendCommand, viewerOf } from '../../../gateway/context.ts';
import { payloadOf, refused } from '../../model/payloads.ts';
import { findPost } from '../../model/lookups.ts';
import type { UserId } from '../../../events/ids.ts';
import type { PostId } from '../../model/post-id.ts';
import type { PostRow, UserRow } from '../../model/rows.ts';
import { findPins } from './queries.ts';
import type { Context } from '../../model/context.ts';

interface PinArguments {
  readonly input: { readonly id: string; readonly commandId?: string | null };
}

export const pins = {
  Mutation: {
    pin: (_: unknown, args: PinArguments, context: Context) => change('PinPost', args, context),
    unpin: (_: unknown, args: PinArguments, context: Context) => change('UnpinPost', args, context),
  },

  User: {
    async pinnedPosts({ id }: UserRow, { first }: { first: number | null }, context: Context) {
      const { count } = pageRange({ first }, 'pins', context.services.logId);
      const posts = await Promise.all((await pinsOf(id, context)).map((postId) => context.loaders.posts.load(postId)));
      return posts.filter((post) => post !== null).slice(0, count);
    },
  },

  Post: {
    pinned: async ({ id, author }: PostRow, _: unknown, context: Context) => (await pinsOf(author.id, context)).includes(id),
  },
};

function pinsOf(userId: UserId, { loaders, services }: Context): Promise<PostId[]> {
  return loaders.once('pins', () => new DataLoader((users: readonly UserId[]) => findPins(services.database, users))).load(userId);
}

async function change(type: 'PinPost' | 'UnpinPost', { input }: PinArguments, context: Context) {
  viewerOf(context);
  const post = await findPost(input.id, context);
  if (post === undefined) return refused('post-not-found', 'input', 'id');
  const result = await sendCommand(context, { type, postId: post.id }, input.commandId);
  return { ...payloadOf(result, 'id'), ...(result.accepted && { postId: post.id }) };
}
