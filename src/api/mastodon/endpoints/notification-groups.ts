import { comparePositions, shifted } from '../../../events/position.ts';
import { getReadMarker } from '../../../network/feeds/notifications/service.ts';
import { toAccount } from '../entities/account.ts';
import { groupsToJson } from '../entities/notification-groups.ts';
import { dismissals } from '../notifications/dismissals.ts';
import { actorOf } from '../notifications/group-key.ts';
import { findGroupPage, findNewestMember, findSettledPage, selectMembers, summarizePage } from '../notifications/groups.ts';
import { selectNotifications, type Selection } from '../notifications/selection.ts';
import { parseIdBounds, parseLimit, respondWithPage, setLinks } from '../pagination.ts';
import { route, type Call } from '../route.ts';
import { MastodonError, orNotFound } from '../transport/errors.ts';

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
  const [all, { bounds, inPeriod }] = await Promise.all([selectNotifications(call), parseIdBounds(call)]);
  const selection: Selection = { ...all, reader: (skipped) => inPeriod(all.reader(skipped)) };
  const take = params.has('min_id') ? 'last' : 'first';
  const page = await findSettledPage(selection, { ...bounds, take, count: parseLimit(call, 40) }, params.list('grouped_types'));
  const groups = await summarizePage(selection, page);
  const newest = groups[0]?.sample[0]!.position;
  const [oldest] = groups.map(({ oldestOnPage }) => oldestOnPage).toSorted(comparePositions);
  const continuesAt = page.end && (take === 'first' ? (oldest ?? shifted(page.end, 1)) : (newest ?? shifted(page.end, -1)));
  setLinks(call, { newest, oldest, continuesAt }, true);
  return sendJson(call, await groupsToJson(groups, context, { isPaginated: true, hasPartialAccounts: expand === 'partial_avatars' }));
}

async function show(call: Call) {
  const key = call.params.required('key');
  const newest = orNotFound(await findNewestMember(call, key));
  const bounds = { after: shifted(newest.position, 1), before: shifted(newest.position, -1) };
  const groups = await summarizePage(await selectNotifications(call), { heads: new Map([[key, newest]]), bounds });
  return sendJson(call, await groupsToJson(groups, call.context));
}

async function countUnread(call: Call) {
  const [selection, before] = await Promise.all([selectNotifications(call), getReadMarker(call.context)]);
  const range = { take: 'first', count: parseLimit(call, 100, 1_000), before } as const;
  return { count: (await findGroupPage(selection, range, call.params.list('grouped_types'))).heads.size };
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
