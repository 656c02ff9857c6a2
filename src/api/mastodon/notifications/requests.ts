import { limits } from '../../../config/limits.ts';
import type { UserId } from '../../../events/ids.ts';
import type { NotificationRow } from '../../../network/feeds/notifications/notification.ts';
import { filterNotifications } from '../../../network/feeds/notifications/service.ts';
import { getPrivacySettings } from '../../../network/identity/privacy/service.ts';
import type { Context } from '../../../network/model/context.ts';
import type { PageRange } from '../../../projections/pages.ts';
import { dismissals, isDismissed } from './dismissals.ts';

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
    !isDismissed(row, dismissed, context.services.numericIds) &&
    context.services.numericIds.format(row.position) > (dismissed.get(dismissalKeyOf(row)) ?? '');
  const bySender = new Map<UserId, NotificationRequest>();
  for await (const row of readFilteredMentions(context)) {
    const newer = bySender.get(row.actor.id);
    if (isPending(row)) bySender.set(row.actor.id, { ...(newer ?? row), count: (newer?.count ?? 0) + 1, firstCreatedAt: row.createdAt });
  }
  return [...bySender.values()];
}

/** Newest first, up to `limits.notificationsScannedMax`. */
async function* readFilteredMentions(context: Context): AsyncGenerator<NotificationRow> {
  let range: PageRange = { take: 'first', count: limits.pageSizeMax, isOneWay: true };
  for (let scanned = 0; scanned < limits.notificationsScannedMax; scanned += range.count) {
    const { rows, hasNextPage } = await filterNotifications(context, range, {
      list: 'STRANGERS',
      kinds: ['MENTION', 'REPLY', 'CONVERSATION', 'QUOTE'],
    });
    yield* rows;
    if (!hasNextPage) return;
    range = { ...range, after: rows.at(-1)!.position };
  }
}

/** The sender's next mention makes a new request. */
export function dismissRequest(context: Context, request: NotificationRequest): Promise<void> {
  return dismissals.set(context, dismissalKeyOf(request), context.services.numericIds.format(request.position));
}
