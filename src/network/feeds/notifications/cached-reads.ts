import type { UserId } from '../../../events/ids.ts';
import { comparePositions, type Position } from '../../../events/position.ts';
import { viewerOf } from '../../../gateway/context.ts';
import { all } from '../../../platform/maybe-promise.ts';
import type { Page, PageRange } from '../../../projections/pages.ts';
import type { Context } from '../../model/context.ts';
import type { NotificationCache } from './cache.ts';
import type { NotificationFilter } from './filter.ts';
import type { NotificationRow } from './notification.ts';
import { readNotificationCount, readNotifications, type CountSelection, type NotificationPage } from './queries.ts';

/** Actors and posts come from the hydration cache, so that a change of either invalidates no page. */
type CachedRow = Omit<NotificationRow, 'actor'> & { readonly actor: UserId };

/** A page of the viewer's notifications. One that starts with the newest needs no statement while it is unchanged. */
export async function readPage(context: Context, range: PageRange, filter: NotificationFilter): Promise<Page<NotificationRow>> {
  const { services, loaders } = context;
  const viewerId = viewerOf(context);
  const read = () => readNotifications(services.database, services.logId, viewerId, range, filter);
  const isFirst = range.take === 'first' && range.after === undefined;
  const current = isFirst ? await findCache(context) : undefined;
  if (current) {
    const page = await current.cache.get(viewerId, JSON.stringify([range, filter]), () => read().then(withoutActors));
    const isAhead = page.position !== null && comparePositions(page.position, current.position) > 0;
    // The posts of a page that has just been read may be visible only under the newest relationships.
    if (isAhead) await services.hydration.attachCache(loaders);
    const actors = await all(page.rows.map(({ actor }) => loaders.shownUser(actor)));
    if (actors.every((actor) => actor !== null)) {
      const rows = page.rows.map((row, index) => ({ ...row, actor: actors[index]! }));
      return { ...page, rows, position: isAhead ? page.position : current.position };
    }
  }
  const page = await read();
  if (page.rows.length > 0) await services.hydration.attachCache(loaders);
  return page;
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

function withoutActors(page: NotificationPage): Omit<NotificationPage, 'rows'> & { readonly rows: readonly CachedRow[] } {
  return { ...page, rows: page.rows.map((row) => ({ ...row, actor: row.actor.id })) };
}
