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

/** How a version of the API writes the policy. Only the first of its categories can be filtered. */
interface PolicyFormat {
  readonly path: string;
  readonly categories: readonly [strangers: string, ...fixed: string[]];
  readonly accept: string | boolean;
  readonly filter: string | boolean;
  read(params: Call['params'], category: string): string | boolean | undefined;
}

const policyFormats: readonly PolicyFormat[] = [
  {
    path: '/api/v1/notifications/policy',
    categories: ['filter_not_following', 'filter_not_followers', 'filter_new_accounts', 'filter_private_mentions'],
    accept: false,
    filter: true,
    read: (params, category) => params.flag(category),
  },
  {
    path: '/api/v2/notifications/policy',
    categories: ['for_not_following', 'for_not_followers', 'for_new_accounts', 'for_private_mentions', 'for_limited_accounts'],
    accept: 'accept',
    filter: 'filter',
    read: (params, category) => params.text(category),
  },
];

export const notificationPolicyRoutes = [
  ...policyFormats.flatMap((format) => [
    route(`GET ${format.path}`, 'read:notifications', ({ context }) => loadPolicy(context, format)),
    route(`PATCH ${format.path}`, 'write:notifications', (call) => changePolicy(call, format)),
    route(`PUT ${format.path}`, 'write:notifications', (call) => changePolicy(call, format)),
  ]),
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

async function loadPolicy(context: Context, { categories, accept, filter }: PolicyFormat) {
  const [{ strangersApart }, requests] = await Promise.all([getPrivacySettings(context), listRequests(context)]);
  const summary = {
    pending_requests_count: Math.min(requests.length, 100),
    pending_notifications_count: requests.reduce((sum, { count }) => sum + count, 0),
  };
  const policy = categories.map((category, index) => [category, index === 0 && strangersApart ? filter : accept] as const);
  return { ...Object.fromEntries(policy), summary };
}

async function changePolicy({ params, context }: Call, format: PolicyFormat) {
  const { accept, filter } = format;
  const [strangers, ...fixed] = format.categories.map((category) => format.read(params, category));
  if (fixed.some((value) => (value ?? accept) !== accept) || ![accept, filter, undefined].includes(strangers))
    throw unsupported('notification policies other than filtering people you do not follow');
  if (strangers !== undefined) await completeWrite(context, changePrivacySettings(context, { strangersApart: strangers === filter }));
  return loadPolicy(context, format);
}

async function acceptRequest(context: Context, { actor }: NotificationRequest): Promise<void> {
  await completeWrite(context, acceptNotificationSender(context, { handle: actor.id }));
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
