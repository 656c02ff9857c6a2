import { pageRange } from '../../../../gateway/connections.ts';
import { badUserInput } from '../../../../gateway/errors.ts';
import { sendCommand } from '../../../../gateway/send-command.ts';
import { parseHashtag } from '../../../../text/entities.ts';
import { requireModerator } from '../../../identity/roles/roles.ts';
import type { Context } from '../../../model/context.ts';
import { parsePostId } from '../../../model/values/post-id.ts';
import type { PostRow } from '../../../model/rows/post-row.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';
import { fail, toResult, type IdempotentInput, type Result } from '../../../model/result.ts';
import type { Trend } from '../events.ts';
import { findRemovedTrends, isTrendRemoved } from '../queries.ts';

interface TrendInput extends IdempotentInput {
  readonly tag?: string | null;
  readonly postId?: string | null;
}

export interface RemovedTrend {
  readonly tag: string | null;
  readonly post: PostRow | null;
}

/** @throws UNAUTHENTICATED, FORBIDDEN, BAD_USER_INPUT */
export async function setTrendRemoved(context: Context, input: TrendInput, removed: boolean): Promise<Result> {
  await requireModerator(context);
  await waitForLogTail(context.services);
  const trend = await resolveTrend(context, input);
  if (!trend.ok) return trend;
  const { kind, name } = trend;
  const changesNothing = removed === (await isTrendRemoved(context.services.database, trend));
  const reply = await sendCommand(context, { type: 'ModerateTrend', kind, name, removed, changesNothing }, input.commandId);
  return toResult(reply, kind === 'post' ? 'postId' : 'tag');
}

/** @throws UNAUTHENTICATED, FORBIDDEN */
export async function listRemovedTrends(context: Context, args: { readonly first: number | null }): Promise<RemovedTrend[]> {
  const { services } = context;
  await requireModerator(context);
  await waitForLogTail(services);
  const trends = await findRemovedTrends(services.database, pageRange(args, 'trends', services.logId).count);
  const entries = await Promise.all(
    trends.map(async ({ kind, name }) =>
      kind === 'post' ? { tag: null, post: await findPublicPost(context, name) } : { tag: name, post: null },
    ),
  );
  return entries.filter(({ tag, post }) => tag ?? post);
}

async function resolveTrend(context: Context, { tag = null, postId = null }: TrendInput): Promise<Result<Trend>> {
  if (tag !== null && postId === null) {
    const hashtag = parseHashtag(tag.trim());
    return hashtag ? { ok: true, kind: 'hashtag', name: hashtag.name } : fail('tag-invalid', 'tag');
  }
  if (tag !== null || postId === null) throw badUserInput('Pass either "tag" or "postId".');
  return (await findPublicPost(context, postId)) ? { ok: true, kind: 'post', name: postId } : fail('post-not-found', 'postId');
}

/** Reads as an anonymous viewer, because blocking a moderator must not put a post out of their reach. */
async function findPublicPost({ services, loaders }: Context, id: string): Promise<PostRow | null> {
  const postId = parsePostId(id);
  return postId ? loaders.once('anonymous', () => new services.Loaders(services, null)).posts.load(postId) : null;
}
