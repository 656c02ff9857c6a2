import DataLoader from 'dataloader';
import { limits } from '../../../../config/limits.ts';
import { badUserInput } from '../../../../gateway/errors.ts';
import type { Context } from '../../../model/context.ts';
import { resolveShownUserId } from '../../../model/lookups.ts';
import { parsePostId, type PostId } from '../../../model/values/post-id.ts';
import { waitForAtLeast, type AtLeast } from '../../../model/read-your-writes.ts';
import type { PostRow } from '../../../model/rows/post-row.ts';
import type { UserRow } from '../../../model/rows/user-row.ts';
import { findMentions, findUnmuted } from '../queries.ts';
import { findPostIdAt } from '../position-queries.ts';
import { readSummaries } from '../summary-queries.ts';
import type { PostSummary } from '../../../model/rows/summaries.ts';
import { when, type MaybePromise } from '../../../../platform/maybe-promise.ts';
import { parsePostPath } from '../path.ts';
import { hidesIn } from '../../../graph/filters/rules.ts';
import { hasHadHandle } from '../../../identity/handles/queries.ts';

/** Returns null if the post does not exist or the viewer may not see it. */
export async function getPost(context: Context, { id, atLeast }: { readonly id: string } & AtLeast): Promise<PostRow | null> {
  await waitForAtLeast(context, ['network'], atLeast);
  const postId = parsePostId(id);
  if (postId === undefined) return null;
  await context.services.hydration.attachCache(context.loaders);
  return context.loaders.shownPost(postId);
}

/**
 * Returns what `getPost` would return for each id. The reads are batched.
 * @throws BAD_USER_INPUT
 */
export async function getPosts(
  context: Context,
  { ids, forFeed, atLeast }: { readonly ids: readonly string[]; readonly forFeed?: boolean | null } & AtLeast,
): Promise<(PostRow | null)[]> {
  if (ids.length > limits.pageSizeMax) throw badUserInput(`"ids" can have at most ${limits.pageSizeMax} entries.`);
  await waitForAtLeast(context, ['network'], atLeast);
  return loadPosts(context, ids.map(parsePostId), { forFeed });
}

/** Returns one entry for each id: the post, or null if the viewer may not see it. With `forFeed`, muted posts are null too. */
export async function loadPosts(
  context: Context,
  ids: readonly (PostId | undefined)[],
  { forFeed }: { readonly forFeed: boolean | null | undefined },
): Promise<(PostRow | null)[]> {
  await context.services.hydration.attachCache(context.loaders);
  const posts = await Promise.all(ids.map(async (postId) => (postId ? context.loaders.shownPost(postId) : null)));
  return forFeed ? withoutMuted(context, posts) : posts;
}

/** Replaces the posts that a home timeline would hide for the viewer's sake with null. */
async function withoutMuted({ viewerId, services, loaders }: Context, posts: (PostRow | null)[]): Promise<(PostRow | null)[]> {
  if (viewerId === null) return posts;
  const { database, mutedWords } = services;
  const ids = posts.flatMap((post) => post?.id ?? []);
  const [unmuted, rules] = await Promise.all([findUnmuted(database, viewerId, ids), mutedWords.rulesFor(viewerId, loaders.minPosition)]);
  return posts.map((post) => (post && unmuted.has(post.id) && !hidesIn('home', mutedWords.match(post, viewerId, rules)) ? post : null));
}

/** Accepts the URL of a post's page, or just its path. It can have a former handle of the author, even one that another account has now. */
export async function getPostByUrl(context: Context, { url, atLeast }: { readonly url: string } & AtLeast): Promise<PostRow | null> {
  await waitForAtLeast(context, ['network'], atLeast);
  const { services, loaders } = context;
  const { publicUrl } = context.clientInfo;
  const path = url.startsWith(`${publicUrl}/`) ? url.slice(publicUrl.length) : url;
  const parsed = parsePostPath(path, services.numericIds);
  if (parsed === undefined) return null;
  const { handle, position } = parsed;
  await services.hydration.attachCache(loaders);
  const author = await resolveShownUserId(handle, context);
  const cachedId = author && (await loaders.cache?.postIdAt(author, position));
  const postId = cachedId ?? (await findPostIdAt(services.database, position));
  const post = postId ? await loaders.shownPost(postId) : null;
  return post && (post.author.id === author || (await hasHadHandle(services, post.author.id, handle))) ? post : null;
}

export function listMentionedUsers({ loaders, services, viewerId }: Context, post: PostRow): MaybePromise<UserRow[]> {
  if (loaders.cache) return loaders.cache.mentionedUsers(viewerId, post.id);
  return loaders
    .once('mentions', () => new DataLoader((posts: readonly PostId[]) => findMentions(services.database, viewerId, posts)))
    .load(post.id);
}

/** Serves APIs that return all of these fields with every post. What the cache lacks is loaded with one statement for the whole page. */
export function getPostSummary(context: Context, post: PostRow): MaybePromise<PostSummary> {
  const { cache, cachedViewer } = context.loaders;
  const cached = when(cachedViewer, (viewer) => cache?.postSummary(viewer, post));
  return when(cached, (summary) => summary ?? loadPostSummary(context, post));
}

function loadPostSummary({ loaders, services, viewerId: viewer }: Context, post: PostRow): Promise<PostSummary> {
  return loaders
    .once('post summaries', () => new DataLoader((ids: readonly PostId[]) => readSummaries(services.database, { viewer, ids })))
    .load(post.id);
}
