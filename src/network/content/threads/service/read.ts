import type { UserId } from '../../../../events/ids.ts';
import { apiError, badUserInput } from '../../../../gateway/errors.ts';
import type { LiveStream } from '../../../../gateway/live/live-stream.ts';
import { serverMessage } from '../../../../i18n/server-message.ts';
import { all, when, type MaybePromise } from '../../../../platform/maybe-promise.ts';
import type { Context } from '../../../model/context.ts';
import type { FeedItem } from '../../../model/live/feed-item.ts';
import { findPost } from '../../../model/lookups.ts';
import { parsePostId, type PostId } from '../../../model/values/post-id.ts';
import type { PostRow } from '../../../model/rows/post-row.ts';
import type { UserRow } from '../../../model/rows/user-row.ts';
import { loadAddressees, findOtherParticipants } from '../addressees.ts';
import { readDescendantIds, readVisibleDescendantIds } from '../descendants.ts';
import { loadParticipation } from '../participation.ts';
import { readAncestors, readAncestorIds } from '../queries.ts';
import { loadLine } from '../lines.ts';
import type { ThreadLine } from '../../../model/rows/thread-line.ts';
import { loadThreadState, type ThreadState } from '../state.ts';
import { listedParents } from './replies.ts';

/** The most lines that one call returns. Lines include placeholders for posts that are deleted or hidden from the viewer. */
const linesMax = 500;

/** The nearest ancestors of a post, ending with its parent. */
export function listAncestors({ services, viewerId }: Context, post: PostRow, count: number): MaybePromise<readonly PostRow[]> {
  return post.inReplyTo === null ? [] : readAncestors(services.database, services.logId, viewerId, post.id, count);
}

/** The first replies below a post, depth first, with older replies before newer ones. */
export async function listDescendants(context: Context, post: PostRow, count: number): Promise<readonly PostRow[]> {
  const { services, loaders, viewerId } = context;
  if (needsBackfill(context, post)) await services.fediverse?.backfillThread(context, post);
  // Most posts have no replies.
  if ((await loaders.cache?.withCounts(post))?.replyCount === 0) return [];
  const ids = await readVisibleDescendantIds(services.database, { viewer: viewerId, post: post.id, count });
  // A post may have been deleted since its id was read.
  return (await all(ids.map((id) => loaders.shownPost(id)))).filter((row) => row !== null);
}

export async function listAncestorLines(context: Context, { id, inReplyTo }: PostRow): Promise<ThreadLine[]> {
  if (inReplyTo === null) return [];
  const { loaders, services } = context;
  const ids = (await loaders.cache?.threads.ancestorIds(id, linesMax)) ?? (await readAncestorIds(services.database, id, linesMax));
  return all(ids.map((each) => showLine(context, each)));
}

export async function listDescendantLines(
  context: Context,
  post: PostRow,
  { first, after }: { readonly first: number; readonly after?: string | null },
): Promise<ThreadLine[]> {
  if (first < 1 || first > linesMax) throw badUserInput(`"first" must be from 1 to ${linesMax}, not ${first}.`);
  const { id } = post;
  if (needsBackfill(context, post)) await context.services.fediverse?.backfillThread(context, post);
  const cursor = typeof after === 'string' ? parsePostId(after) : null;
  const range = { viewer: context.viewerId, post: id, count: first };
  const cached = cursor === null ? await context.loaders.cache?.threads.descendantIds(context.viewerId, id, first) : undefined;
  const ids = cursor === undefined ? undefined : (cached ?? (await readDescendantIds(context.services.database, range, cursor)));
  if (ids === undefined) throw apiError('CURSOR_INVALID', '"after" must be the id of a reply below this post.');
  return all(ids.map((each) => showLine(context, each)));
}

/** A page of `replies` must not start a backfill for each of its entries. That of their parent covers them. */
function needsBackfill(context: Context, { remote, inReplyTo }: PostRow): boolean {
  return Boolean(remote) && !(inReplyTo !== null && listedParents(context).has(inReplyTo));
}

export async function getLine(context: Context, postId: PostId): Promise<ThreadLine> {
  return showLine(context, postId);
}

function showLine(context: Context, postId: PostId): MaybePromise<ThreadLine> {
  return when(context.loaders.cache?.threads.line(context.viewerId, postId), (cached) => cached ?? loadLine(postId, context));
}

/** Returns null if the line is a placeholder. */
export function getLinePost({ loaders }: Context, { id, deleted, unwanted }: ThreadLine): MaybePromise<PostRow | null> {
  return deleted || unwanted ? null : loaders.shownPost(id);
}

export function getThread(context: Context, { id }: PostRow): Promise<ThreadState> {
  return loadThreadState(id, context);
}

/** The participants who were notified about a reply without being mentioned or replied to. */
export async function listAddressees(context: Context, { id }: PostRow): Promise<UserRow[]> {
  return loadUsers(context, (await loadAddressees(id, context)).ids);
}

/** The users whom the viewer's reply would notify, besides the post's author. */
export async function listOtherParticipants(context: Context, post: PostRow): Promise<UserRow[]> {
  return loadUsers(context, await findOtherParticipants(post, context));
}

/** Whether the viewer wrote a post in the thread, or was mentioned in or notified about one. */
export async function isParticipant(context: Context, post: PostRow): Promise<boolean> {
  if (context.viewerId === null) return false;
  const { threadId } = await getThread(context, post);
  return (await loadParticipation(threadId, context)).takesPart;
}

/** Subscribes to changes in the whole thread of a post. */
export async function watchThread(context: Context, { id }: { readonly id: string }): Promise<LiveStream<FeedItem>> {
  const post = await findPost(id, context);
  if (post === undefined) throw badUserInput(serverMessage('error.postNotFound'));
  const { threadId } = await getThread(context, post);
  const { threadWatchers, liveUpdates } = context.services;
  return threadWatchers.watch(liveUpdates, context.viewerId, threadId, post.channel);
}

async function loadUsers({ loaders }: Context, ids: readonly UserId[]): Promise<UserRow[]> {
  return (await Promise.all(ids.map((id) => loaders.users.load(id)))).filter((user) => user !== null);
}
