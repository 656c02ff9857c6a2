import { limits } from '../../../config/limits.ts';
import { getReadMarker, markNotificationsRead } from '../../../network/feeds/notifications/service.ts';
import { toAnyNotification } from '../entities/notification.ts';
import { dismissals } from '../notifications/dismissals.ts';
import type { NotificationSource } from '../notifications/group-key.ts';
import { findNotification, selectNotifications, toReader } from '../notifications/selection.ts';
import { respondWithPage, parseLimit } from '../pagination.ts';
import type { Reader } from '../readers.ts';
import { route, type Call } from '../route.ts';
import { orNotFound } from '../transport/errors.ts';

export const notificationRoutes = [
  route('GET notifications', 'read:notifications', async (call) =>
    respondWithPage(call, {
      read: await createReader(call),
      size: 40,
      isTimeline: true,
      serialize: (row) => toAnyNotification(row, call.context),
    }),
  ),
  route('GET notifications/:id', 'read:notifications', requireNotification),
  route('GET notifications/unread_count', 'read:notifications', countUnread),
  route('POST notifications/:id/dismiss', 'write:notifications', async (call) => {
    await dismissals.set(call.context, (await requireNotification(call)).id, '');
    return {};
  }),
  route('POST notifications/clear', 'write:notifications', clear),
  route('POST /api/v2/notifications/clear', 'write:notifications', clear),
];

async function createReader(call: Call): Promise<Reader<NotificationSource>> {
  return toReader(await selectNotifications(call));
}

async function requireNotification({ params, context }: Call) {
  const row = await findNotification(params.required('id'), context);
  return orNotFound(row && (await toAnyNotification(row, context)));
}

async function countUnread(call: Call) {
  const [read, before] = await Promise.all([createReader(call), getReadMarker(call.context)]);
  return { count: (await read({ take: 'first', count: parseLimit(call, limits.pageSizeMax, limits.pageSizeMax), before })).rows.length };
}

async function clear({ context }: Call) {
  const tail = orNotFound(await context.services.logTail());
  await dismissals.remove(context);
  await dismissals.set(context, 'all', context.services.numericIds.format(tail));
  await markNotificationsRead(context, tail);
  return {};
}
