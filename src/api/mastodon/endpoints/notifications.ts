import { limits } from '../../../config/limits.ts';
import { comparePositions, toNumericId, parseNumericId } from '../../../events/position.ts';
import type { NotificationRow } from '../../../network/feeds/notifications/notification.ts';
import { getNotification, getReadMarker, listNotifications, markNotificationsRead } from '../../../network/feeds/notifications/service.ts';
import { mastodonTypeByKind } from '../../../network/feeds/web-push/apps/notification-types.ts';
import { createAppStateStore } from '../../../network/identity/oauth/app-state.ts';
import { changePrivacySettings, getPrivacySettings } from '../../../network/identity/privacy/service.ts';
import type { MessageRow } from '../../../network/messaging/direct-messages/queries/messages.ts';
import type { Context } from '../../../network/model/context.ts';
import { toDirectNotification } from '../entities/direct.ts';
import { toNotification } from '../entities/notification.ts';
import { findUserByNumericId } from '../ids.ts';
import { findNotifyingMessage, notifyingMessages } from '../messages.ts';
import { respondWithPage, parseLimit } from '../pagination.ts';
import { fromPages, mergeReaders, filterReader } from '../readers.ts';
import type { Reader } from '../readers.ts';
import { route } from '../route.ts';
import type { Call } from '../route.ts';
import { orNotFound, unsupported, notFound } from '../transport/errors.ts';
import { completeWrite } from '../complete-write.ts';

type NotificationSource = NotificationRow | MessageRow;

/** Dismissed notifications by id. The key "all" holds the id up to which everything was cleared. The website still shows them. */
const dismissals = createAppStateStore<string>('dismissed');

const fixedPolicy = {
  for_not_followers: 'accept',
  for_new_accounts: 'accept',
  for_private_mentions: 'accept',
  for_limited_accounts: 'accept',
};

export const notificationRoutes = [
  route('GET notifications', 'read:notifications', async (call) =>
    respondWithPage(call, { read: await createReader(call), size: 40, isTimeline: true, serialize: (row) => serialize(row, call.context) }),
  ),
  route('GET notifications/:id', 'read:notifications', requireNotification),
  route('GET notifications/unread_count', 'read:notifications', countUnread),
  route('POST notifications/:id/dismiss', 'write:notifications', async (call) => {
    await dismissals.set(call.context, (await requireNotification(call)).id, '');
    return {};
  }),
  route('POST notifications/clear', 'write:notifications', clear),
  route('GET /api/v2/notifications/policy', 'read:notifications', ({ context }) => loadPolicy(context)),
  route('PATCH /api/v2/notifications/policy', 'write:notifications', changePolicy),
  route('PUT /api/v2/notifications/policy', 'write:notifications', changePolicy),
];

const serialize = (row: NotificationSource, context: Context) =>
  'sender' in row ? toDirectNotification(row, context) : toNotification(row, context);

async function createReader({ params, context }: Call): Promise<Reader<NotificationSource>> {
  const { logId } = context.services;
  const [only, except, from] = [params.list('types'), params.list('exclude_types'), params.text('account_id')];
  const types = Object.values(mastodonTypeByKind).filter((type) => (only.length === 0 || only.includes(type)) && !except.includes(type));
  const [dismissed, actor] = await Promise.all([
    dismissals.read(context),
    from === undefined ? undefined : findUserByNumericId(from, context),
  ]);
  if (types.length === 0 || actor === null) return mergeReaders([]);
  const list = types.every((type) => type === 'mention') ? 'MENTIONS' : 'ALL';
  const lists = params.flag('include_filtered') ? ([list, 'STRANGERS'] as const) : ([list] as const);
  const readers = lists.map((each) => fromPages((range) => listNotifications(context, range, { only: each })));
  const read = filterReader(
    mergeReaders<NotificationSource>([...readers, ...(types.includes('mention') ? [notifyingMessages(context)] : [])]),
    (row) => {
      const [matchesType, by] = 'sender' in row ? [true, row.sender] : [types.includes(mastodonTypeByKind[row.kind]), row.actor];
      return matchesType && (!actor || actor.id === by.id) && !dismissed.has(toNumericId(row.position));
    },
  );
  const cleared = parseNumericId(logId, dismissed.get('all') ?? '');
  return (range) => read(cleared && (!range.before || comparePositions(range.before, cleared) < 0) ? { ...range, before: cleared } : range);
}

async function requireNotification({ params, context }: Call) {
  const id = params.required('id');
  const dismissed = await dismissals.read(context);
  if (dismissed.has(id) || id <= (dismissed.get('all') ?? '')) throw notFound();
  const row = (await getNotification(context, `${id}-${context.viewerId}`)) ?? (await findNotifyingMessage(id, context));
  return orNotFound(row && (await serialize(row, context)));
}

async function countUnread(call: Call) {
  const [read, before] = await Promise.all([createReader(call), getReadMarker(call.context)]);
  return { count: (await read({ take: 'first', count: parseLimit(call, limits.pageSizeMax, limits.pageSizeMax), before })).rows.length };
}

async function clear({ context }: Call) {
  const tail = orNotFound(await context.services.logTail());
  await dismissals.remove(context);
  await dismissals.set(context, 'all', toNumericId(tail));
  await markNotificationsRead(context, tail);
  return {};
}

async function loadPolicy(context: Context) {
  const summary = { pending_requests_count: 0, pending_notifications_count: 0 };
  return { for_not_following: (await getPrivacySettings(context)).strangersApart ? 'filter' : 'accept', ...fixedPolicy, summary };
}

async function changePolicy({ params, context }: Call) {
  const policy = params.text('for_not_following');
  const changesFixedPolicy = Object.entries(fixedPolicy).some(([name, value]) => (params.text(name) ?? value) !== value);
  if (changesFixedPolicy || !['accept', 'filter', undefined].includes(policy))
    throw unsupported('notification policies other than filtering people you do not follow');
  const choices = { strangersApart: policy === 'filter' };
  if (policy) await completeWrite(context, changePrivacySettings(context, choices));
  return loadPolicy(context);
}
