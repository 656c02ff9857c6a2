import type { UserId } from '../../../events/ids.ts';
import type { NotificationRow } from '../../../network/feeds/notifications/notification.ts';
import { listNotifications } from '../../../network/feeds/notifications/service.ts';
import { getPrivacySettings } from '../../../network/identity/privacy/service.ts';
import type { Context } from '../../../network/model/context.ts';
import { fromPages } from '../readers.ts';
import { dismissals, isDismissed } from './dismissals.ts';
import { typeOf } from './group-key.ts';
import { scan } from './selection.ts';

/** One user's filtered mentions and quotes, with the fields of the newest. As in Mastodon, likes and follows make no request. */
export interface NotificationRequest extends NotificationRow {
  readonly count: number;
  readonly firstCreatedAt: number;
}

const dismissalKeyOf = ({ actor }: NotificationRow): string => `request-${actor.id}`;

/** Newest first. */
export async function listRequests(context: Context): Promise<NotificationRequest[]> {
  if (!(await getPrivacySettings(context)).strangersApart) return [];
  const dismissed = await dismissals.read(context);
  const isPending = (row: NotificationRow) =>
    ['mention', 'quote'].includes(typeOf(row)) &&
    !isDismissed(row, dismissed, context.services.numericIds) &&
    context.services.numericIds.format(row.position) > (dismissed.get(dismissalKeyOf(row)) ?? '');
  const bySender = new Map<UserId, NotificationRequest>();
  const read = fromPages((range) => listNotifications(context, range, { only: 'STRANGERS' }));
  await scan(read, { take: 'first' }, (row) => {
    const newer = bySender.get(row.actor.id);
    if (isPending(row)) bySender.set(row.actor.id, { ...(newer ?? row), count: (newer?.count ?? 0) + 1, firstCreatedAt: row.createdAt });
    return true;
  });
  return [...bySender.values()];
}

/** The sender's next mention makes a new request. */
export function dismissRequest(context: Context, request: NotificationRequest): Promise<void> {
  return dismissals.set(context, dismissalKeyOf(request), context.services.numericIds.format(request.position));
}
