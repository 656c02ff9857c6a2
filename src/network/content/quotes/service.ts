import DataLoader from 'dataloader';
import { limits } from '../../../config/limits.ts';
import type { Position } from '../../../events/position.ts';
import { toConnection, pageRange, type Connection, type PageArguments } from '../../../gateway/connections.ts';
import { sendCommand } from '../../../gateway/send-command.ts';
import { viewerOf } from '../../../gateway/context.ts';
import type { Context } from '../../model/context.ts';
import { postEdge } from '../../model/rows/edges.ts';
import { findPost } from '../../model/lookups.ts';
import { createPageLoader } from '../../model/loaders/page-loader.ts';
import { parsePostId, type PostId } from '../../model/values/post-id.ts';
import { waitForLogTail } from '../../model/read-your-writes.ts';
import { fail, toResult, type Result } from '../../model/result.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import type { PostActionInput } from '../posts/input.ts';
import { findPostIdAt } from '../posts/position-queries.ts';
import type { PostResult } from '../posts/result.ts';
import {
  findOwnQuotedPost,
  findQuoteStates,
  listHiddenQuotes,
  loadQuoteCount,
  loadQuoteHold,
  readQuotes,
  type QuoteState,
} from './queries.ts';

export interface Quote {
  readonly state: QuoteState;
  /** Present if the state is SHOWN. */
  readonly post?: PostRow;
  /** The quote is UNAVAILABLE because the quoted author has not approved it. */
  readonly isHeld?: true;
}

/** Removes the viewer's post from the post `id` that quotes it, whether or not the viewer can see that post. */
export async function revokeQuote(context: Context, { id, commandId }: PostActionInput): Promise<PostResult> {
  const viewerId = viewerOf(context);
  const postId = parsePostId(id);
  if (postId === undefined) return fail('post-not-found', 'id');
  const visible = await findPost(id, context);
  const quotedId = visible ? visible.quotedId : await findOwnQuotedPost(context.services.database, viewerId, postId);
  if (!quotedId) return fail(visible ? 'not-quoted' : 'post-not-found', 'id');
  return toResult(await sendCommand(context, { type: 'RevokeQuote', postId, quotedId }, commandId), 'id', { postId });
}

/** Like `revokeQuote`, for callers that identify the quoting post by its log position. */
export async function revokeQuoteAt(context: Context, position: Position): Promise<PostResult> {
  viewerOf(context);
  const id = await findPostIdAt(context.services.database, position);
  return id ? revokeQuote(context, { id }) : fail('post-not-found', 'id');
}

/** Removes the viewer's post `id` from all quoting posts that the viewer cannot see. The result does not reveal whether there were any. */
export async function revokeHiddenQuotes(context: Context, { id }: { readonly id: string }): Promise<Result> {
  const viewerId = viewerOf(context);
  await waitForLogTail(context.services);
  const post = await findPost(id, context);
  if (post?.author.id !== viewerId) return fail('post-not-found', 'id');
  const remaining = await listHiddenQuotes(context.services.database, viewerId, post.id);
  while (remaining.length > 0) {
    const batch = remaining.splice(0, limits.commandsTogetherMax);
    const outcomes = await Promise.all(
      batch.map((postId) => sendCommand(context, { type: 'RevokeQuote', postId, quotedId: post.id }, null)),
    );
    for (const outcome of outcomes) if (!outcome.accepted) return fail(outcome.rejection, 'id');
  }
  return { ok: true };
}

/** Returns null, synchronously, if the post quotes nothing. */
export function getQuote(context: Context, post: PostRow): Promise<Quote> | null {
  return post.quotedId ? loadQuote(context, post, post.quotedId) : null;
}

/** The posts that quote a post, newest first. */
export async function listQuotes(context: Context, { id }: PostRow, args: PageArguments): Promise<Connection<PostRow>> {
  const { database, logId } = context.services;
  const kind = `quotes/${id}`;
  const pages = context.loaders.once('quotes', () =>
    createPageLoader((posts: readonly PostId[], range) => readQuotes(database, logId, context.viewerId, posts, range)),
  );
  return toConnection(await pages.load(id, pageRange(args, kind, logId)), logId, (row) => postEdge(kind, row));
}

export async function countQuotes(context: Context, { id }: PostRow): Promise<number> {
  return (await loadQuoteCount(id, context)).count;
}

async function loadQuote(context: Context, { id, remote }: PostRow, quotedId: PostId): Promise<Quote> {
  const { loaders, services, viewerId } = context;
  const states = loaders.once(
    'quote states',
    () => new DataLoader((posts: readonly PostId[]) => findQuoteStates(services.database, viewerId, posts)),
  );
  const [state, post] = await Promise.all([loaders.cache?.quoteState(viewerId, id) ?? states.load(id), loaders.shownPost(quotedId)]);
  if (state === 'REVOKED' && remote && (await loadQuoteHold(id, context)).isHeld) return { state: 'UNAVAILABLE', isHeld: true };
  if (state !== 'SHOWN') return { state };
  return post && !post.restrictedTo ? { state, post } : { state: 'UNAVAILABLE' };
}
