import type { UserId } from '../../../events/ids.ts';
import { viewerOf } from '../../../gateway/context.ts';
import { listSuggestions } from '../../../network/feeds/suggestions/service.ts';
import { getMuteExpiry } from '../../../network/graph/blocks/service.ts';
import { readUserList } from '../../../network/graph/relationships/service.ts';
import type { UserList } from '../../../network/graph/relationships/user-lists.ts';
import { getUser } from '../../../network/identity/accounts/service/profile.ts';
import type { Context } from '../../../network/model/context.ts';
import type { PostId } from '../../../network/model/values/post-id.ts';
import type { UserRow } from '../../../network/model/rows/user-row.ts';
import { toAccount } from '../entities/account.ts';
import { toRelationship } from '../entities/relationship.ts';
import { formatTimeOrNull } from '../entities/time.ts';
import { requirePost, findUserByNumericId, requireUser } from '../ids.ts';
import { respondWithPage, parseLimit, awaitNonNull } from '../pagination.ts';
import { fromPages } from '../readers.ts';
import { publicRoute, route, type Call } from '../route.ts';
import { orNotFound, invalid } from '../transport/errors.ts';

type Serializer = (user: UserRow, context: Context) => Promise<object>;

const requireViewer = async ({ context }: Call) => ({ id: viewerOf(context) });

export const accountRoutes = [
  publicRoute('GET accounts/:id', 'read:accounts', async (call) => toAccount(await requireUser(call), call.context)),
  publicRoute('GET accounts/lookup', 'read:accounts', async ({ params, context }) =>
    toAccount(orNotFound(await getUser(context, { handle: toAccountInput(params.required('acct'), context) })), context),
  ),
  publicRoute('GET accounts', 'read:accounts', byIdsHandler(40, toAccount)),
  route('GET accounts/relationships', 'read:follows', byIdsHandler(200, toRelationship)),
  route('GET accounts/familiar_followers', 'read:follows', ({ params }) => params.list('id').map((id) => ({ id, accounts: [] }))),
  publicRoute('GET accounts/:id/followers', 'read:accounts', userListHandler('followers', requireUser)),
  publicRoute('GET accounts/:id/following', 'read:accounts', userListHandler('following', requireUser)),
  publicRoute('GET statuses/:id/favourited_by', 'read:accounts', userListHandler('likedBy', requirePost)),
  publicRoute('GET statuses/:id/reblogged_by', 'read:accounts', userListHandler('repostedBy', requirePost)),
  route('GET follow_requests', 'read:follows', userListHandler('requests', requireViewer)),
  route('GET blocks', 'read:blocks', userListHandler('blocked', requireViewer)),
  route('GET mutes', 'read:mutes', userListHandler('muted', requireViewer, toMutedAccount)),
  route('GET /api/v2/suggestions', 'read:accounts', suggested),
  route('GET suggestions', 'read:accounts', async (call) => (await suggested(call)).map(({ account }) => account)),
];

/** The name in `name@HOST` if that is this server. Apps may omit its port. */
export function nameAtThisServer(input: string, { clientInfo }: Context): string | undefined {
  const { host, hostname } = new URL(clientInfo.publicUrl);
  const [, name, at = ''] = /^(@?[^@]+)@(.+)$/.exec(input) ?? [];
  return [host, hostname].includes(at.toLowerCase()) ? name : undefined;
}

/** Spells an account as the use cases expect it. Without a public URL, they do not know this server's host. */
export function toAccountInput(input: string, context: Context): string {
  const [name, { publicUrl }] = [nameAtThisServer(input, context), context.services];
  if (name === undefined) return input;
  return publicUrl === undefined ? name : `${name}@${new URL(publicUrl).host}`;
}

/** @throws {MastodonError} */
export function parseIds({ params }: Call, max: number, name = 'id'): string[] {
  const ids = [...new Set(params.list(name))];
  if (ids.length > max) throw invalid(`"${name}" accepts at most ${max} ids.`);
  return ids;
}

function byIdsHandler(max: number, serialize: Serializer) {
  return async (call: Call) => {
    const known = await awaitNonNull(parseIds(call, max).map((id) => findUserByNumericId(id, call.context)));
    return Promise.all(known.map((user) => serialize(user, call.context)));
  };
}

function userListHandler(
  list: UserList,
  requireOwner: (call: Call) => Promise<{ readonly id: UserId | PostId }>,
  serialize: Serializer = toAccount,
) {
  return async (call: Call) => {
    const { id } = await requireOwner(call);
    const read = fromPages((range) => readUserList(call.context, list, id, range));
    return respondWithPage(call, { read, size: 40, serialize: ({ user }) => serialize(user, call.context) });
  };
}

async function toMutedAccount(user: UserRow, context: Context) {
  return { ...(await toAccount(user, context)), mute_expires_at: formatTimeOrNull(await getMuteExpiry(context, user.id)) };
}

const chosen = { source: 'staff', sources: ['featured'] };
const popular = { source: 'global', sources: ['most_interactions'] };
/** Mastodon has nothing for inviters and new members, so they get the closest source. */
const sources = {
  INVITER: chosen,
  FRIENDS: { source: 'past_interactions', sources: ['friends_of_friends'] },
  CHOSEN: chosen,
  POPULAR: popular,
  NEW_MEMBERS: popular,
};

async function suggested(call: Call) {
  const { context, params } = call;
  const offset = params.count('offset') ?? 0;
  const all = await listSuggestions(context, { first: Math.min(offset + parseLimit(call, 40), 80) });
  return Promise.all(all.slice(offset).map(async ({ user, source }) => ({ ...sources[source], account: await toAccount(user, context) })));
}
