import { limits } from '../../../config/limits.ts';
import { acceptNotificationSender } from '../../../network/feeds/notifications/service.ts';
import { changePrivacySettings, getPrivacySettings } from '../../../network/identity/privacy/service.ts';
import type { Context } from '../../../network/model/context.ts';
import { completeWrite } from '../complete-write.ts';
import { toNotification } from '../entities/notification.ts';
import { formatTime } from '../entities/time.ts';
import { findUserByNumericId } from '../ids.ts';
import { dismissRequest, listRequests, type NotificationRequest } from '../notifications/requests.ts';
import { awaitNonNull, respondWithPage } from '../pagination.ts';
import { fromRows } from '../readers.ts';
import { route, type Call } from '../route.ts';
import { orNotFound, unsupported } from '../transport/errors.ts';
import { parseIds } from './accounts.ts';

const fixedPolicy = {
  for_not_followers: 'accept',
  for_new_accounts: 'accept',
  for_private_mentions: 'accept',
  for_limited_accounts: 'accept',
};

export const notificationPolicyRoutes = [
  route('GET /api/v2/notifications/policy', 'read:notifications', ({ context }) => loadPolicy(context)),
  route('PATCH /api/v2/notifications/policy', 'write:notifications', changePolicy),
  route('PUT /api/v2/notifications/policy', 'write:notifications', changePolicy),
  route('GET notifications/requests', 'read:notifications', async (call) =>
    respondWithPage<NotificationRequest>(call, {
      read: fromRows(await listRequests(call.context)),
      size: 40,
      serialize: (row) => serialize(row, call.context),
    }),
  ),
  route('GET notifications/requests/:id', 'read:notifications', async (call) =>
    orNotFound(await serialize(await requireRequest(call), call.context)),
  ),
  // Accepting a request waits for its effect.
  route('GET notifications/requests/merged', 'read:notifications', () => ({ merged: true })),
  ...Object.entries({ accept: acceptRequest, dismiss: dismissRequest }).flatMap(([verb, decide]) => [
    route(`POST notifications/requests/:id/${verb}`, 'write:notifications', async (call) => {
      await decide(call.context, await requireRequest(call));
      return {};
    }),
    route(`POST notifications/requests/${verb}`, 'write:notifications', async (call) => {
      for (const request of await findRequests(call)) await decide(call.context, request);
      return {};
    }),
  ]),
];

async function loadPolicy(context: Context) {
  const [{ strangersApart }, requests] = await Promise.all([getPrivacySettings(context), listRequests(context)]);
  const summary = {
    pending_requests_count: Math.min(requests.length, 100),
    pending_notifications_count: requests.reduce((sum, { count }) => sum + count, 0),
  };
  return { for_not_following: strangersApart ? 'filter' : 'accept', ...fixedPolicy, summary };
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

async function acceptRequest(context: Context, { actor }: NotificationRequest): Promise<void> {
  await completeWrite(context, acceptNotificationSender(context, { handle: actor.handle }));
}

/** A request has the id of its sender. */
async function findRequests(call: Call): Promise<NotificationRequest[]> {
  const senders = await awaitNonNull(parseIds(call, limits.pageSizeMax).map((id) => findUserByNumericId(id, call.context)));
  return (await listRequests(call.context)).filter(({ actor }) => senders.some(({ id }) => id === actor.id));
}

const requireRequest = async (call: Call): Promise<NotificationRequest> => orNotFound((await findRequests(call))[0]);

async function serialize(request: NotificationRequest, context: Context): Promise<object | null> {
  const newest = await toNotification(request, context);
  if (newest === null) return null;
  return {
    id: newest.account.id,
    account: newest.account,
    created_at: formatTime(request.firstCreatedAt),
    updated_at: newest.created_at,
    notifications_count: String(request.count),
    last_status: newest.status,
  };
}
