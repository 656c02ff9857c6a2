import DataLoader from 'dataloader';
import { Edge, pageRange, toConnection, type Connection, type PageArguments } from '../../../../gateway/connections.ts';
import { type Removal, findRemovals, findRemovedPostIdAt, hasExpired, readRemovals } from '../queries.ts';
import { type AtLeast, waitForAtLeast } from '../../../model/read-your-writes.ts';
import type { Context } from '../../../model/context.ts';
import { type PostId, parsePostId } from '../../../model/values/post-id.ts';
import { badUserInput } from '../../../../gateway/errors.ts';
import { findAuthorities, viewerIsOperator } from './access.ts';
import { isProduct, viewerOf } from '../../../../gateway/context.ts';
import { isStorable } from '../../../../events/fields.ts';
import { managerOf } from '../../channels/service/send.ts';
import { mayRestore } from '../authority.ts';
import { parsePostPath } from '../../posts/path.ts';
import { unpackPosition } from '../../../../events/position.ts';
import { withReportedVersion } from './reported-version.ts';

export interface RemovedPost extends Removal {
  readonly viewerCanRestore: boolean;
  readonly viewerCanDelete: boolean;
}

/** Null unless the post can still be restored, and the viewer is its author or may restore it. */
export async function loadRemovedPost(context: Context, id: PostId): Promise<RemovedPost | null> {
  const { loaders, services } = context;
  const removal = await loaders
    .once('removals', () => new DataLoader((ids: readonly PostId[]) => findRemovals(services.database, ids, services.clock.now())))
    .load(id);
  if (removal === undefined || hasExpired(removal, services.clock.now())) return null;
  const post = await withRights(context, removal);
  return post.viewerCanRestore || post.authorId === context.viewerId ? post : null;
}

async function withRights(context: Context, removal: Removal): Promise<RemovedPost> {
  const held = removal.isInDeletedChannel ? [] : await findAuthorities(context, removal);
  const viewerCanRestore = held.some((authority) => mayRestore(authority, removal.removedBy));
  const viewerCanDelete = removal.authorId === context.viewerId || (viewerCanRestore && (isProduct(context) || viewerIsOperator(context)));
  const readsAsStaff = viewerCanRestore && removal.removedBy === 'STAFF';
  return { ...(readsAsStaff ? await withReportedVersion(context.services, removal) : removal), viewerCanRestore, viewerCanDelete };
}

/** @throws UNAUTHENTICATED, BAD_USER_INPUT */
export async function getRemovedPost(
  context: Context,
  { id, url, atLeast }: { readonly id?: string | null; readonly url?: string | null } & AtLeast,
): Promise<RemovedPost | null> {
  managerOf(context);
  if ((id == null) === (url == null)) throw badUserInput('Pass either "id" or "url".');
  await waitForAtLeast(context, ['network'], atLeast);
  const postId = url == null ? parsePostId(id!) : await findByUrl(context, url);
  return postId ? loadRemovedPost(context, postId) : null;
}

async function findByUrl({ services, clientInfo: { publicUrl } }: Context, url: string): Promise<PostId | undefined> {
  const path = parsePostPath(url.startsWith(`${publicUrl}/`) ? url.slice(publicUrl.length) : url, services.numericIds);
  return path && isStorable(path.handle) ? findRemovedPostIdAt(services.database, path.position, path.handle) : undefined;
}

/** @throws UNAUTHENTICATED */
export async function listRemovedPosts(context: Context, input: PageArguments & AtLeast): Promise<Connection<RemovedPost>> {
  const { database, logId, clock } = context.services;
  const authorId = isProduct(context) ? null : viewerOf(context);
  const range = pageRange(input, 'removed-posts', logId);
  await waitForAtLeast(context, ['network'], input.atLeast);
  const page = await readRemovals(database, logId, authorId, clock.now(), range);
  const rows = await Promise.all(page.rows.map((removal) => withRights(context, removal)));
  return toConnection({ ...page, rows }, logId, (post) => new Edge('removed-posts', unpackPosition(logId, post.place), post.id, post));
}
