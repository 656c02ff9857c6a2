import type { UserId } from '../../../events/ids.ts';
import { viewerOf } from '../../../gateway/context.ts';
import { listSuggestions } from '../../../network/feeds/suggestions/service.ts';
import { getMuteExpiry } from '../../../network/graph/blocks/service.ts';
import { readUserList } from '../../../network/graph/relationships/service.ts';
import type { UserList } from '../../../network/graph/relationships/user-lists.ts';
import { getUser } from '../../../network/identity/accounts/service/profile.ts';
import type { Context } from '../../../network/model/context.ts';
import type { PostId } from '../../../network/model/post-id.ts';
import type { UserRow } from '../../../network/model/user-row.ts';
import { accountOf } from '../entities/account.ts';
import { relationshipOf } from '../entities/relationship.ts';
import { timeOrNull } from '../entities/time.ts';
import { postIn, userAt, userIn } from '../ids.ts';
import { respondWithPage, limitOf, present } from '../paging.ts';
import { fromPages } from '../readers.ts';
import { openRoute, route } from '../route.ts';
import type { Call } from '../route.ts';
import { found, invalid } from '../transport/refusal.ts';

type Show = (user: UserRow, context: Context) => Promise<object>;

const viewerIn = async ({ context }: Call) => ({ id: viewerOf(context) });

export const accountRoutes = [
  openRoute('GET accounts/:id', 'read:accounts', async (call) => accountOf(await userIn(call), call.context)),
  openRoute('GET accounts/lookup', 'read:accounts', async ({ params, context }) =>
    accountOf(found(await getUser(context, { handle: withoutHost(params.required('acct'), context) })), context),
  ),
  openRoute('GET accounts', 'read:accounts', several(40, accountOf)),
  route('GET accounts/relationships', 'read:follows', several(200, relationshipOf)),
  route('GET accounts/familiar_followers', 'read:follows', ({ params }) => params.list('id').map((id) => ({ id, accounts: [] }))),
  openRoute('GET accounts/:id/followers', 'read:accounts', listed('followers', userIn)),
  openRoute('GET accounts/:id/following', 'read:accounts', listed('following', userIn)),
  openRoute('GET statuses/:id/favourited_by', 'read:accounts', listed('likedBy', postIn)),
  openRoute('GET statuses/:id/reblogged_by', 'read:accounts', listed('repostedBy', postIn)),
  route('GET follow_requests', 'read:follows', listed('requests', viewerIn)),
  route('GET blocks', 'read:blocks', listed('blocked', viewerIn)),
  route('GET mutes', 'read:mutes', listed('muted', viewerIn, mutedAccountOf)),
  route('GET /api/v2/suggestions', 'read:accounts', suggested),
  route('GET suggestions', 'read:accounts', async (call) => (await suggested(call)).map(({ account }) => account)),
];

/** Of `name@HOST` the name, if that host is ours. */
export function withoutHost(typed: string, { clientInfo }: Context): string {
  const { host, hostname } = new URL(clientInfo.publicUrl);
  const [, name, at = ''] = /^(@?[^@]+)@(.+)$/.exec(typed) ?? [];
  return name && [host, hostname].includes(at.toLowerCase()) ? name : typed;
}

/** @throws {Refusal} */
export function idsIn({ params }: Call, max: number, name = 'id'): string[] {
  const ids = [...new Set(params.list(name))];
  if (ids.length > max) throw invalid(`"${name}" takes at most ${max} ids.`);
  return ids;
}

function several(max: number, show: Show) {
  return async (call: Call) => {
    const known = await present(idsIn(call, max).map((id) => userAt(id, call.context)));
    return Promise.all(known.map((user) => show(user, call.context)));
  };
}

function listed(list: UserList, ownerIn: (call: Call) => Promise<{ readonly id: UserId | PostId }>, show: Show = accountOf) {
  return async (call: Call) => {
    const { id } = await ownerIn(call);
    const read = fromPages((range) => readUserList(call.context, list, id, range));
    return respondWithPage(call, { read, size: 40, show: ({ user }) => show(user, call.context) });
  };
}

async function mutedAccountOf(user: UserRow, context: Context) {
  return { ...(await accountOf(user, context)), mute_expires_at: timeOrNull(await getMuteExpiry(context, user.id)) };
}

const sources = {
  FRIENDS: { source: 'past_interactions', sources: ['friends_of_friends'] },
  CHOSEN: { source: 'staff', sources: ['featured'] },
  POPULAR: { source: 'global', sources: ['most_interactions'] },
};

async function suggested(call: Call) {
  const { context, params } = call;
  const offset = params.count('offset') ?? 0;
  const all = await listSuggestions(context, { first: Math.min(offset + limitOf(call, 40), 80) });
  return Promise.all(all.slice(offset).map(async ({ user, reason }) => ({ ...sources[reason], account: await accountOf(user, context) })));
}
