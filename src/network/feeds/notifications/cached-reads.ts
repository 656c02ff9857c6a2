import { comparePositions, type Position } from '../../../events/position.ts';
import { viewerOf } from '../../../gateway/context.ts';
import { all } from '../../../platform/maybe-promise.ts';
import type { Page, PageRange } from '../../../projections/pages.ts';
import type { Context } from '../../model/context.ts';
import type { NotificationCache } from './cache.ts';
import type { NotificationFilter } from './filter.ts';
import type { NotificationRow } from './notification.ts';
import { readBarePage, readNotificationCount, withActors, type CountSelection } from './queries.ts';

/**
 * A page of the viewer's notifications. One that starts with the newest needs no statement while it is unchanged. Actors and posts come from
 * the hydration cache, so a change of either invalidates no page.
 */
export async function readPage(context: Context, range: PageRange, filter: NotificationFilter): Promise<Page<NotificationRow>> {
  const { services, loaders } = context;
  const viewerId = viewerOf(context);
  const read = () => readBarePage(services.database, services.logId, viewerId, range, filter);
  const current = range.take === 'first' && range.after === undefined ? await findCache(context) : undefined;
  const page = await (current ? current.cache.get(viewerId, JSON.stringify([range, filter]), read) : read());
  const isCovered = current !== undefined && page.position !== null && comparePositions(page.position, current.position) <= 0;
  // The posts of a page that has just been read may be visible only under the newest relationships.
  if (!isCovered && page.rows.length > 0) await services.hydration.attachCache(loaders);
  const actors = await all(page.rows.map(({ actor }) => loaders.shownUser(actor)));
  return withActors(isCovered ? { ...page, position: current.position } : page, actors);
}

/** Counts the viewer's unread notifications, up to `max`. */
export async function readUnreadCount(context: Context, max: number, selection: CountSelection): Promise<number> {
  const { database, readMarkers } = context.services;
  const viewerId = viewerOf(context);
  // The request's own copy of the markers may be older than the cache's last invalidation.
  const read = async () => readNotificationCount(database, viewerId, await readMarkers.find(viewerId), max, selection);
  const current = await findCache(context);
  return (await (current ? current.cache.get(viewerId, JSON.stringify([max, selection]), read) : read())).count;
}

/** The cache, if it has every change that the request may know of. This also attaches the hydration cache to the request. */
async function findCache({ services, loaders }: Context): Promise<{ cache: NotificationCache; position: Position } | undefined> {
  const current = await services.timelinePages.cachedNotifications(loaders);
  if (current === undefined || !services.readWatchers.changes.isListening()) return undefined;
  return loaders.minPosition && comparePositions(current.position, loaders.minPosition) < 0 ? undefined : current;
}
