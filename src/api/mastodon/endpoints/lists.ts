import { limits } from '../../../config/limits.ts';
import { defaultReplyPolicy, parseReplyPolicy, replyPolicies, type ListId, type ReplyPolicy } from '../../../network/feeds/lists/events.ts';
import type { ListRow } from '../../../network/feeds/lists/queries.ts';
import {
  addAllToList,
  createList,
  deleteList,
  removeFromList,
  renameList,
  setListReplyPolicy,
} from '../../../network/feeds/lists/service/manage.ts';
import { findListId, getList, getListTimeline, getLists, listMembers } from '../../../network/feeds/lists/service/read.ts';
import type { Context } from '../../../network/model/context.ts';
import { hexToNumericId } from '../../../network/model/values/numeric-ids.ts';
import { toAccount } from '../entities/account.ts';
import { findUserByNumericId, requireUser } from '../ids.ts';
import { respondWithPage } from '../pagination.ts';
import { fromConnection, fromPages } from '../readers.ts';
import { route, type Call } from '../route.ts';
import { orNotFound, invalid, unsupported } from '../transport/errors.ts';
import { completeWrite } from '../complete-write.ts';
import { parseIds } from './accounts.ts';
import { respondWithStatuses } from './timelines.ts';

export const listRoutes = [
  route('GET lists', 'read:lists', async ({ context }) => (await getLists(context)).map(toList)),
  route('GET accounts/:id/lists', 'read:lists', async (call) =>
    (await getLists(call.context, { with: (await requireUser(call)).id })).map(toList),
  ),
  route('GET lists/:id', 'read:lists', async (call) => toList(await requireList(call))),
  route('POST lists', 'write:lists', async (call) => {
    const { title = '', replyPolicy = defaultReplyPolicy } = parseSettings(call);
    const { listId } = await completeWrite(call.context, createList(call.context, { title, replyPolicy }));
    return toList({ id: listId, title, replyPolicy });
  }),
  route('PUT lists/:id', 'write:lists', async (call) => {
    const { id, ...before } = await requireList(call);
    const { title = before.title, replyPolicy = before.replyPolicy } = parseSettings(call);
    await completeWrite(call.context, renameList(call.context, { id, title }));
    // Apps resend the unchanged policy with every rename. Skipping it saves a command.
    if (replyPolicy !== before.replyPolicy) await completeWrite(call.context, setListReplyPolicy(call.context, { id, replyPolicy }));
    return toList({ id, title, replyPolicy });
  }),
  route('DELETE lists/:id', 'write:lists', async (call) => {
    await completeWrite(call.context, deleteList(call.context, await requireList(call)));
    return {};
  }),
  route('GET lists/:id/accounts', 'read:lists', members),
  route('POST lists/:id/accounts', 'write:lists', async (call) => {
    const { id, memberIds } = await findMembers(call);
    await completeWrite(call.context, addAllToList(call.context, id, memberIds));
    return {};
  }),
  route('DELETE lists/:id/accounts', 'write:lists', async (call) => {
    const { id, memberIds } = await findMembers(call);
    for (const memberId of memberIds) await completeWrite(call.context, removeFromList(call.context, { id, handle: memberId }));
    return {};
  }),
  route('GET timelines/list/:id', 'read:lists', async (call) => {
    const id = await requireListId(call.params.required('id'), call.context);
    const read = fromConnection('home', (args) => getListTimeline(call.context, { ...args, id }));
    return respondWithStatuses(call, read);
  }),
];

/** @throws {MastodonError} */
export async function requireListId(numericId: string, context: Context): Promise<ListId> {
  return orNotFound(await findListId(context, (id) => toNumericListId(id) === numericId));
}

async function requireList({ params, context }: Call): Promise<ListRow> {
  return orNotFound(await getList(context, await requireListId(params.required('id'), context)));
}

/** The numeric id uses the end of the UUID, which is its random part. */
const toNumericListId = (id: ListId): string => hexToNumericId(id.slice(-15));

function toList({ id, title, replyPolicy }: ListRow) {
  return { id: toNumericListId(id), title, replies_policy: replyPolicy, exclusive: false };
}

function parseSettings({ params }: Call): { title: string | undefined; replyPolicy: ReplyPolicy | undefined } {
  if (params.flag('exclusive')) throw unsupported('exclusive lists, which hide their members from the home timeline');
  const requested = params.text('replies_policy');
  const replyPolicy = parseReplyPolicy(requested);
  if (requested !== undefined && !replyPolicy) throw invalid(`"replies_policy" must be one of ${replyPolicies.join(', ')}.`);
  return { title: params.raw('title')?.trim(), replyPolicy };
}

/** `limit=0` returns all members. */
async function members(call: Call) {
  const { context, params } = call;
  const list = await requireList(call);
  const whole = params.count('limit') === 0 && { count: limits.listMembersMax };
  const read = fromPages((range) => listMembers(context, list, { ...range, ...whole }));
  return respondWithPage(call, { read, size: 40, serialize: ({ user }) => toAccount(user, context) });
}

async function findMembers(call: Call) {
  const { id } = await requireList(call);
  const users = await Promise.all(
    parseIds(call, limits.pageSizeMax, 'account_ids').map((numericId) => findUserByNumericId(numericId, call.context)),
  );
  return { id, memberIds: users.map((user) => orNotFound(user).id) };
}
