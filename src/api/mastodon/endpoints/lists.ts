import { limits } from '../../../config/limits.ts';
import { defaultReplyPolicy, parseReplyPolicy, replyPolicies } from '../../../network/feeds/lists/events.ts';
import type { ReplyPolicy } from '../../../network/feeds/lists/events.ts';
import type { ListRow } from '../../../network/feeds/lists/queries.ts';
import {
  addToList,
  createList,
  deleteList,
  removeFromList,
  renameList,
  setListReplyPolicy,
} from '../../../network/feeds/lists/service/manage.ts';
import { getListTimeline, getLists, listMembers } from '../../../network/feeds/lists/service/read.ts';
import type { Context } from '../../../network/model/context.ts';
import { numberOfHex } from '../../../network/model/numeric-ids.ts';
import { accountOf } from '../entities/account.ts';
import { userAt, userIn } from '../ids.ts';
import { respondWithPage } from '../paging.ts';
import { fromConnection, fromPages } from '../readers.ts';
import { route } from '../route.ts';
import type { Call } from '../route.ts';
import { found, invalid, lacking } from '../transport/refusal.ts';
import { commit } from '../commit.ts';
import { idsIn } from './accounts.ts';
import { respondWithStatuses } from './timelines.ts';

export const listRoutes = [
  route('GET lists', 'read:lists', async ({ context }) => (await getLists(context)).map(listOf)),
  route('GET accounts/:id/lists', 'read:lists', async (call) =>
    (await getLists(call.context, { with: (await userIn(call)).handle })).map(listOf),
  ),
  route('GET lists/:id', 'read:lists', async (call) => listOf(await listIn(call))),
  route('POST lists', 'write:lists', async (call) => {
    const { title = '', replyPolicy = defaultReplyPolicy } = settingsIn(call);
    const { listId } = await commit(call.context, createList(call.context, { title, replyPolicy }));
    return listOf({ id: listId, title, replyPolicy });
  }),
  route('PUT lists/:id', 'write:lists', async (call) => {
    const { id, ...before } = await listIn(call);
    const { title = before.title, replyPolicy = before.replyPolicy } = settingsIn(call);
    await commit(call.context, renameList(call.context, { id, title }));
    // Apps send the unchanged policy with every rename, which must also work beside nodes that do not know this command.
    if (replyPolicy !== before.replyPolicy) await commit(call.context, setListReplyPolicy(call.context, { id, replyPolicy }));
    return listOf({ id, title, replyPolicy });
  }),
  route('DELETE lists/:id', 'write:lists', async (call) => {
    await commit(call.context, deleteList(call.context, await listIn(call)));
    return {};
  }),
  route('GET lists/:id/accounts', 'read:lists', members),
  route('POST lists/:id/accounts', 'write:lists', (call) => changeMembers(addToList, call)),
  route('DELETE lists/:id/accounts', 'write:lists', (call) => changeMembers(removeFromList, call)),
  route('GET timelines/list/:id', 'read:lists', async (call) => {
    const { id } = await listIn(call);
    const read = fromConnection('home', (args) => getListTimeline(call.context, { ...args, id }));
    return respondWithStatuses(call, read);
  }),
];

export async function listAt(number: string, context: Context): Promise<ListRow | undefined> {
  return (await getLists(context)).find((list) => listOf(list).id === number);
}

const listIn = async ({ params, context }: Call) => found(await listAt(params.required('id'), context));

/** The random part of its id is the end. */
function listOf({ id, title, replyPolicy }: Omit<ListRow, 'memberCount'>) {
  return { id: numberOfHex(id.slice(-15)), title, replies_policy: replyPolicy, exclusive: false };
}

function settingsIn({ params }: Call): { title: string | undefined; replyPolicy: ReplyPolicy | undefined } {
  if (params.flag('exclusive')) throw lacking('lists that take their members out of home');
  const named = params.text('replies_policy');
  const replyPolicy = parseReplyPolicy(named);
  if (named !== undefined && !replyPolicy) throw invalid(`"replies_policy" must be one of ${replyPolicies.join(', ')}.`);
  return { title: params.raw('title')?.trim(), replyPolicy };
}

/** `limit=0` asks for all. */
async function members(call: Call) {
  const { context, params } = call;
  const list = await listIn(call);
  const whole = params.count('limit') === 0 && { count: limits.listMembersMax };
  const read = fromPages((range) => listMembers(context, list, { ...range, ...whole }));
  return respondWithPage(call, { read, size: 40, show: ({ user }) => accountOf(user, context) });
}

async function changeMembers(useCase: typeof addToList, call: Call) {
  const { id } = await listIn(call);
  const users = await Promise.all(idsIn(call, limits.pageSizeMax, 'account_ids').map((number) => userAt(number, call.context)));
  for (const { handle } of users.map(found)) await commit(call.context, useCase(call.context, { id, handle }));
  return {};
}
