import DataLoader from 'dataloader';
import { pageRange, type PageArguments, type Connection } from '../../../../gateway/connections.ts';
import { resumePosition, type ResumeArguments } from '../../../../gateway/cursors.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import { badUserInput } from '../../../../gateway/errors.ts';
import type { LiveStream } from '../../../../gateway/live/live-stream.ts';
import type { Page, PageRange } from '../../../../projections/pages.ts';
import { withoutMutedWords } from '../../../graph/filters/muted-words.ts';
import type { RelatedUserRow } from '../../../graph/relationships/user-lists.ts';
import type { Context } from '../../../model/context.ts';
import { resolveUserId } from '../../../model/lookups.ts';
import { createPageLoader } from '../../../model/loaders/page-loader.ts';
import type { PostRow } from '../../../model/rows/post-row.ts';
import { waitForAtLeast, type AtLeast } from '../../../model/read-your-writes.ts';
import type { PostItem } from '../../timelines/subscriptions/post-item.ts';
import { listErrors } from '../errors.ts';
import { parseListId, type ListId } from '../events.ts';
import { findLists, findOwnedLists, readMemberCounts, readMembers, type ListRow, type OwnedLists } from '../queries.ts';
import type { CountsOption } from '../../timelines/service.ts';

/** The viewer's lists, or only those that contain the user with the handle `with`. */
export async function getLists(context: Context, args: { readonly with?: string | null } & AtLeast = {}): Promise<ListRow[]> {
  const { database } = context.services;
  const viewerId = viewerOf(context);
  await waitForAtLeast(context, ['network'], args.atLeast);
  if (typeof args.with !== 'string') return findLists(database, viewerId);
  const member = await resolveUserId(args.with, context);
  return member ? findLists(database, viewerId, { member }) : [];
}

export async function getList(context: Context, rawId: string, atLeast?: AtLeast['atLeast']): Promise<ListRow | null> {
  const [viewerId, id] = [viewerOf(context), parseListId(rawId)];
  await waitForAtLeast(context, ['network'], atLeast);
  return (id && (await findLists(context.services.database, viewerId, { id }))[0]) ?? null;
}

/** Finds one of the viewer's lists, usually in the gateway's cache. */
export async function findListId(context: Context, matches: (id: ListId) => boolean): Promise<ListId | undefined> {
  const { database, timelinePages } = context.services;
  const viewerId = viewerOf(context);
  const findIn = (owned: OwnedLists | undefined) => owned?.lists.find(({ id }) => matches(id))?.id;
  // The cache may lack a list that was just created through another gateway.
  return findIn(await timelinePages.cachedLists(viewerId)) ?? findIn((await findOwnedLists(database, [viewerId])).get(viewerId));
}

/** List timelines share their edges with home timelines, so their cursors also have the kind `home`. */
export async function getListTimeline(
  context: Context,
  args: { readonly id: string } & PageArguments & AtLeast,
  { counts = true }: CountsOption = {},
): Promise<Connection<PostRow>> {
  const { timelinePages, logId } = context.services;
  const range = pageRange(args, 'home', logId);
  const listId = await requireList(args.id, context, args.atLeast);
  return withoutMutedWords(context, 'home', range, (part) =>
    timelinePages.list(viewerOf(context), listId, part, counts && context.loaders),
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

export function countMembers(context: Context, { id }: ListRow): Promise<number> {
  const read = (ids: readonly ListId[]) => readMemberCounts(context.services.database, viewerOf(context), ids);
  // One request can change a list several times, so the counts are batched but not cached.
  return context.loaders.once('member counts of lists', () => new DataLoader(read, { cache: false })).load(id);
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
  viewerOf(context);
  const wanted = parseListId(rawId);
  async function findAt(position: AtLeast['atLeast']): Promise<ListId | undefined> {
    await waitForAtLeast(context, ['network'], position);
    return findListId(context, (id) => id === wanted);
  }
  const listId = (await findAt(atLeast)) ?? (await findAt(await context.services.logTail()));
  if (listId === undefined) throw badUserInput(listErrors['list-not-found']);
  return listId;
}
