import { comparePositions, type Position } from '../../../events/position.ts';
import { viewerOf } from '../../../gateway/context.ts';
import { all } from '../../../platform/maybe-promise.ts';
import type { Page, PageRange } from '../../../projections/pages.ts';
import type { Context } from '../../model/context.ts';
import type { NotificationCache } from './cache.ts';
import type { NotificationFilter } from './filter.ts';
import type { NotificationRow } from './notification.ts';
import { readBarePage, withActors, type Validity } from './queries.ts';
import type { ReadState } from './read-markers.ts';

/** A page of the viewer's notifications. Actors and posts come from the hydration cache, so a change of either invalidates no page. */
export async function readPage(context: Context, range: PageRange, filter: NotificationFilter): Promise<Page<NotificationRow>> {
  const { services, loaders } = context;
  const read = () => readBarePage(services.database, services.logId, viewerOf(context), range, filter);
  const page = await readCachedPage(context, range, filter, read);
  return withActors(page, await all(page.rows.map(({ actor }) => loaders.shownUser(actor))));
}

/** A page that starts with the newest needs no statement while it is unchanged. `key` is all that `read` depends on, besides the range. */
export async function readCachedPage<Row extends object>(
  context: Context,
  range: PageRange,
  key: object,
  read: () => Promise<Page<Row> & Validity>,
): Promise<Page<Row>> {
  const current = range.take === 'first' && range.after === undefined ? await findCache(context) : undefined;
  const page = await (current ? current.cache.get(viewerOf(context), JSON.stringify([range, key]), read) : read());
  const isCovered = current !== undefined && page.position !== null && comparePositions(page.position, current.position) <= 0;
  // The posts of a page that has just been read may be visible only under the newest relationships.
  if (!isCovered && page.rows.length > 0) await context.services.hydration.attachCache(context.loaders);
  return isCovered ? { ...page, position: current.position } : page;
}

/** Like `readCachedPage`, for a count of what the viewer has not read. */
export async function readCachedCount(
  context: Context,
  key: object,
  count: (read: ReadState) => Promise<Validity & { readonly count: number }>,
): Promise<number> {
  const viewerId = viewerOf(context);
  // The request's own copy of the markers may be older than the cache's last invalidation.
  const read = async () => count(await context.services.readMarkers.find(viewerId));
  const current = await findCache(context);
  return (await (current ? current.cache.get(viewerId, JSON.stringify(key), read) : read())).count;
}

/** The cache, if it has every change that the request may know of. This also attaches the hydration cache to the request. */
async function findCache({ services, loaders }: Context): Promise<{ cache: NotificationCache; position: Position } | undefined> {
  const current = await services.timelinePages.cachedNotifications(loaders);
  if (current === undefined || !services.readWatchers.changes.isListening()) return undefined;
  return loaders.minPosition && comparePositions(current.position, loaders.minPosition) < 0 ? undefined : current;
}
