import { getReadMarker } from '../../../network/feeds/notifications/service.ts';
import { toAccount } from '../entities/account.ts';
import { groupsToJson } from '../entities/notification-groups.ts';
import { dismissals } from '../notifications/dismissals.ts';
import { actorOf } from '../notifications/group-key.ts';
import { addOlder, findGroup, readGroups, type Group } from '../notifications/groups.ts';
import { selectNotifications } from '../notifications/selection.ts';
import { boundedByIds, parseLimit, respondWithPage, setLinks } from '../pagination.ts';
import { fromRows } from '../readers.ts';
import { route, type Call } from '../route.ts';
import { MastodonError, orNotFound } from '../transport/errors.ts';

export const notificationGroupRoutes = [
  route('GET /api/v2/notifications', 'read:notifications', list),
  route('GET /api/v2/notifications/unread_count', 'read:notifications', countUnread),
  route('GET /api/v2/notifications/:key', 'read:notifications', async (call) =>
    sendJson(call, await groupsToJson([orNotFound(await findNamedGroup(call))], call.context)),
  ),
  route('GET /api/v2/notifications/:key/accounts', 'read:notifications', async (call) => {
    const read = fromRows((await findNamedGroup(call))?.rows ?? []);
    return respondWithPage(call, { read, size: 40, serialize: (row) => toAccount(actorOf(row), call.context) });
  }),
  route('POST /api/v2/notifications/:key/dismiss', 'write:notifications', dismiss),
];

const findNamedGroup = (call: Call): Promise<Group | undefined> => findGroup(call, call.params.required('key'));
const sendJson = ({ reply }: Call, json: string) => reply.type('application/json; charset=utf-8').send(json);

async function list(call: Call) {
  const { params, context } = call;
  const expand = params.text('expand_accounts') ?? 'full';
  if (expand !== 'full' && expand !== 'partial_avatars') throw new MastodonError(400, '"expand_accounts" must be full or partial_avatars.');
  const selection = await selectNotifications(call);
  const bounded = { ...selection, read: await boundedByIds(selection.read, call) };
  const range = { take: params.has('min_id') ? 'last' : 'first', count: parseLimit(call, 40) } as const;
  const { groups, oldest, continuesAt } = await readGroups(bounded, range, params.list('grouped_types'));
  if (oldest) await addOlder(selection, groups, oldest);
  setLinks(call, { newest: groups[0]?.rows[0]?.position, oldest, continuesAt }, true);
  return sendJson(call, await groupsToJson(groups, context, { isPaginated: true, hasPartialAccounts: expand === 'partial_avatars' }));
}

async function countUnread(call: Call) {
  const [selection, before] = await Promise.all([selectNotifications(call), getReadMarker(call.context)]);
  const range = { take: 'first', count: parseLimit(call, 100, 1_000), before } as const;
  return { count: (await readGroups(selection, range, call.params.list('grouped_types'))).groups.length };
}

/** Notifications that join the group later are not affected. */
async function dismiss(call: Call) {
  const group = await findNamedGroup(call);
  if (group === undefined) return {};
  const id = call.context.services.numericIds.format(group.rows[0]!.position);
  await dismissals.set(call.context, group.key.startsWith('ungrouped-') ? id : group.key, id);
  return {};
}
