import DataLoader from 'dataloader';
import { connectionOf, pageRange } from '../../../gateway/connections.ts';
import type { PageArguments } from '../../../gateway/connections.ts';
import { viewerOf } from '../../../gateway/context.ts';
import { findPost } from '../../model/lookups.ts';
import { createPageLoader } from '../../model/page-loader.ts';
import type { Context } from '../../model/context.ts';
import { parsePostId } from '../../model/post-id.ts';
import type { PostDetails } from '../posts/events.ts';
import type { PostId } from '../../model/post-id.ts';
import { postEdge } from '../../model/edges.ts';
import type { PostRow } from '../../model/rows.ts';
import { loadQuoteCount } from './count.ts';
import { findQuoteStates, readQuotes } from './queries.ts';
import { revokeHiddenQuotes, revokeQuote } from './revoke.ts';

export const quotes = {
  Mutation: {
    revokeQuote: (_: unknown, { input }: { input: { id: string; commandId?: string | null } }, context: Context) =>
      revokeQuote(context, input.id, input.commandId),
    revokeHiddenQuotes: (_: unknown, { id }: { id: string }, context: Context) => revokeHiddenQuotes(context, id),
  },

  Post: {
    quote: ({ id, quotedId }: PostRow, _: unknown, context: Context) => (quotedId ? loadQuote(id, quotedId, context) : null),

    quoteCount: async ({ id }: PostRow, _: unknown, context: Context) => (await loadQuoteCount(id, context)).count,

    async quotes({ id }: PostRow, args: PageArguments, { services: { database, logId }, loaders, viewerId }: Context) {
      const kind = `quotes/${id}`;
      const pages = loaders.once('quotes', () =>
        createPageLoader((posts: readonly PostId[], range) => readQuotes(database, logId, viewerId, posts, range)),
      );
      return connectionOf(await pages.load(id, pageRange(args, kind, logId)), logId, (row) => postEdge(kind, row));
    },
  },
};

async function loadQuote(id: PostId, quotedId: PostId, { loaders, services, viewerId }: Context) {
  const states = loaders.once(
    'quote states',
    () => new DataLoader((posts: readonly PostId[]) => findQuoteStates(services.database, viewerId, posts)),
  );
  const [state, post] = await Promise.all([loaders.facts?.quoteState(viewerId, id) ?? states.load(id), loaders.shownPost(quotedId)]);
  if (state !== 'SHOWN') return { state };
  return post && !post.closed ? { state, post } : { state: 'UNAVAILABLE' };
}

/** With a `refusal` and a `quote`, only a command that is a repeated one is accepted. */
interface Quoted {
  readonly quote?: PostDetails['quote'];
  readonly refusal?: 'post-not-found' | 'post-closed';
}

/** What a new post quotes. */
export async function findQuoted(id: string, context: Context): Promise<Quoted> {
  const post = await findPost(id, context);
  if (post) return post.closed ? { refusal: 'post-closed' } : { quote: { postId: post.id, authorId: post.author.id } };
  const postId = parsePostId(id);
  return { refusal: 'post-not-found', quote: postId && { postId, authorId: viewerOf(context) } };
}
