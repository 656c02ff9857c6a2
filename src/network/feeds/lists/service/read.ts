import { userIdOf } from '../../../../events/ids.ts';
import { toConnection, pageRange } from '../../../../gateway/connections.ts';
import { resumePosition } from '../../../../gateway/cursors.ts';
import type { PageArguments, Connection } from '../../../../gateway/connections.ts';
import type { ResumeArguments } from '../../../../gateway/cursors.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import { badUserInput } from '../../../../gateway/errors.ts';
import type { LiveStream } from '../../../../gateway/live/live-stream.ts';
import type { Page, PageRange } from '../../../../projections/pages.ts';
import { withoutMutedWords } from '../../../graph/filters/muted-words.ts';
import type { RelatedUserRow } from '../../../graph/relationships/user-lists.ts';
import type { Context } from '../../../model/context.ts';
import { postEdge } from '../../../model/edges.ts';
import { parseHandleInput } from '../../../model/lookups.ts';
import { createPageLoader } from '../../../model/page-loader.ts';
import type { PostRow } from '../../../model/post-row.ts';
import { waitForAtLeast } from '../../../model/read-your-writes.ts';
import type { AtLeast } from '../../../model/read-your-writes.ts';
import type { PostItem } from '../../timelines/subscriptions/post-item.ts';
import { listErrors } from '../errors.ts';
import { parseListId } from '../events.ts';
import type { ListId } from '../events.ts';
import { findLists, readMembers } from '../queries.ts';
import type { ListRow } from '../queries.ts';
import { readListTimeline } from '../timeline.ts';

/** The viewer's lists, or only those that contain the user with the handle `with`. */
export async function getLists(context: Context, args: { readonly with?: string | null } & AtLeast = {}): Promise<ListRow[]> {
  const { database, namespace } = context.services;
  const viewerId = viewerOf(context);
  await waitForAtLeast(context, ['network'], args.atLeast);
  if (typeof args.with !== 'string') return findLists(database, viewerId);
  const handle = parseHandleInput(args.with);
  return handle ? findLists(database, viewerId, { member: userIdOf(handle, namespace) }) : [];
}

export async function getList(context: Context, rawId: string, atLeast?: AtLeast['atLeast']): Promise<ListRow | null> {
  const [viewerId, id] = [viewerOf(context), parseListId(rawId)];
  await waitForAtLeast(context, ['network'], atLeast);
  return (id && (await findLists(context.services.database, viewerId, { id }))[0]) ?? null;
}

/** List timelines share their edges with home timelines, so their cursors also have the kind `home`. */
export async function getListTimeline(
  context: Context,
  args: { readonly id: string } & PageArguments & AtLeast,
): Promise<Connection<PostRow>> {
  const { database, logId } = context.services;
  const range = pageRange(args, 'home', logId);
  const listId = await requireList(args.id, context, args.atLeast);
  return withoutMutedWords(context, 'home', range, async (part) =>
    toConnection(await readListTimeline(database, logId, viewerOf(context), listId, part), logId, (row) => postEdge('home', row)),
  );
}

export async function watchListTimeline(
  context: Context,
  args: { readonly id: string } & ResumeArguments,
  withCounts: boolean,
): Promise<LiveStream<PostItem>> {
  const { services } = context;
  const listId = await requireList(args.id, context);
  return services.liveFeed.listTimeline(viewerOf(context), listId, resumePosition(args, 'home', services), withCounts);
}

export function listMembers(context: Context, { id }: ListRow, range: PageRange): Promise<Page<RelatedUserRow>> {
  const { database, logId } = context.services;
  const read = (ids: readonly ListId[], part: PageRange) => readMembers(database, logId, viewerOf(context), ids, part);
  return context.loaders.once('members of lists', () => createPageLoader(read)).load(id, range);
}

/**
 * Also finds a list that was created a moment ago.
 * @throws BAD_USER_INPUT
 */
async function requireList(rawId: string, context: Context, atLeast?: AtLeast['atLeast']): Promise<ListId> {
  const list = (await getList(context, rawId, atLeast)) ?? (await getList(context, rawId, await context.services.logTail()));
  if (list === null) throw badUserInput(listErrors['list-not-found']);
  return list.id;
}
