import { getReadMarker } from '../../../network/feeds/notifications/service.ts';
import { toAccount } from '../entities/account.ts';
import { groupsToJson } from '../entities/notification-groups.ts';
import { dismissals } from '../notifications/dismissals.ts';
import { actorOf, groupedKindsOf } from '../notifications/group-key.ts';
import { findGroup, findNewestMember, selectMembers, toGroupReader } from '../notifications/groups.ts';
import { selectNotifications } from '../notifications/selection.ts';
import { parseLimit, readPage, respondWithPage } from '../pagination.ts';
import { route, type Call } from '../route.ts';
import { MastodonError, orNotFound } from '../transport/errors.ts';
import { countFilteredGroups } from '../../../network/feeds/notifications/groups/service.ts';

export const notificationGroupRoutes = [
  route('GET /api/v2/notifications', 'read:notifications', list),
  route('GET /api/v2/notifications/unread_count', 'read:notifications', countUnread),
  route('GET /api/v2/notifications/:key', 'read:notifications', show),
  route('GET /api/v2/notifications/:key/accounts', 'read:notifications', async (call) => {
    const read = await selectMembers(call, call.params.required('key'));
    return respondWithPage(call, { read, size: 40, serialize: (row) => toAccount(actorOf(row), call.context) });
  }),
  route('POST /api/v2/notifications/:key/dismiss', 'write:notifications', dismiss),
];

const sendJson = ({ reply }: Call, json: string) => reply.type('application/json; charset=utf-8').send(json);

async function list(call: Call) {
  const { params, context } = call;
  const expand = params.text('expand_accounts') ?? 'full';
  if (expand !== 'full' && expand !== 'partial_avatars') throw new MastodonError(400, '"expand_accounts" must be full or partial_avatars.');
  const read = toGroupReader(await selectNotifications(call), groupedKindsOf(params.list('grouped_types')));
  const groups = await readPage(call, { read, size: 40, isTimeline: true });
  return sendJson(call, await groupsToJson(groups, context, { isPaginated: true, hasPartialAccounts: expand === 'partial_avatars' }));
}

async function show(call: Call) {
  return sendJson(call, await groupsToJson([orNotFound(await findGroup(call, call.params.required('key')))], call.context));
}

async function countUnread(call: Call) {
  const [{ context, filter, messages }, before] = await Promise.all([selectNotifications(call), getReadMarker(call.context)]);
  const [max, groupedKinds] = [parseLimit(call, 100, 1_000), groupedKindsOf(call.params.list('grouped_types'))];
  const [count, { rows }] = await Promise.all([
    countFilteredGroups(context, { ...filter, groupedKinds }, max),
    messages({ take: 'first', count: max, before }),
  ]);
  return { count: Math.min(count + rows.length, max) };
}

/** Notifications that join the group later are not affected. */
async function dismiss(call: Call) {
  const key = call.params.required('key');
  const newest = await findNewestMember(call, key);
  if (newest === undefined) return {};
  const id = call.context.services.numericIds.format(newest.position);
  await dismissals.set(call.context, key.startsWith('ungrouped-') ? id : key, id);
  return {};
}
