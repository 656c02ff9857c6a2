import { limits } from '../../../config/limits.ts';
import type { Position } from '../../../events/position.ts';
import type { Connection } from '../../../gateway/connections.ts';
import {
  searchCursorKind,
  searchForHashtags,
  searchForPosts,
  searchForUsers,
  type SearchInput,
} from '../../../network/feeds/search/service.ts';
import type { Context } from '../../../network/model/context.ts';
import { findNameOfAddress, parseHandleInput } from '../../../network/model/lookups.ts';
import type { PostRow } from '../../../network/model/rows/post-row.ts';
import type { UserRow } from '../../../network/model/rows/user-row.ts';
import { toAccount } from '../entities/account.ts';
import { toStatus } from '../entities/status.ts';
import { toTag } from '../entities/tag.ts';
import { findUserByNumericId } from '../ids.ts';
import { boundedByIds, parseLimit, awaitNonNull } from '../pagination.ts';
import { fromConnection } from '../readers.ts';
import { isOutsideScopes } from '../redaction.ts';
import { publicRoute, route, type Call } from '../route.ts';
import { orNotFound, MastodonError } from '../transport/errors.ts';
import { nameAtThisServer, toAccountInput } from './accounts.ts';
import { findKnownReference, isLookupFailure, resolveReference } from '../../../network/feeds/search/resolve.ts';
import type { Resolved } from '../../../network/model/ports/fediverse.ts';
import { addressOfHandle } from '../../../text/addresses.ts';
import { hasScope } from '../transport/access.ts';

/** Capped because every result before the offset has to be read. */
const offsetMax = 1_000;

export const searchRoutes = [
  publicRoute('GET /api/v2/search', 'read:search', searchAll),
  route('GET accounts/search', 'read:accounts', async (call) => {
    const users = await findUsers(call.params.text('q')?.trim() ?? '', call);
    const offset = call.params.count('offset') ?? 0;
    return Promise.all(users.slice(offset, offset + parseLimit(call, 40)).map((user) => toAccount(user, call.context)));
  }),
];

async function searchAll(call: Call) {
  const { params, context } = call;
  const [text, type] = [params.text('q')?.trim() ?? '', params.text('type')];
  const offset = type ? (params.count('offset') ?? 0) : 0;
  if (offset > 0 && context.viewerId === null) throw new MastodonError(401, 'Log in to see more results.');
  const end = offset + parseLimit(call, 20);

  async function results<Row>(
    name: string,
    find: () => Promise<readonly Row[]>,
    serialize: (row: Row, context: Context) => Promise<object | null>,
  ) {
    if (text === '' || offset > offsetMax || (type ?? name) !== name) return [];
    return awaitNonNull((await find()).slice(offset, end).map((row) => serialize(row, context)));
  }

  const findTags = async () => (isUrl(text) ? [] : (await topResults(searchForHashtags, text, context)).map(({ name }) => name));
  const [accounts, statuses, hashtags] = await Promise.all([
    results('accounts', () => findUsers(text, call), toAccount),
    results('statuses', () => findPosts(text, end, call), toStatus),
    results('hashtags', findTags, toTag),
  ]);
  return { accounts, statuses, hashtags };
}

async function findUsers(text: string, call: Call): Promise<readonly UserRow[]> {
  const { params, context } = call;
  if (isUrl(text)) return awaitNonNull([lookUp(text, call).then(({ user }) => user ?? null)]);
  const local = nameAtThisServer(text, context);
  const name = (local && (await findNameOfAddress(local, context))) ?? text;
  // Apps look a user up this way before they unblock or unmute them, with or without the @.
  const query = parseHandleInput(name) ? `@${parseHandleInput(name)}` : name;
  const users = await (/\S@/.test(name) ? findByAddress(query, call) : topResults(searchForUsers, query, context));
  if (!params.flag('following') || context.viewerId === null) return users;
  return awaitNonNull(users.map(async (user) => ((await context.loaders.relations.load(user.id)).follows ? user : null)));
}

/** The address may be incomplete. It must not match a local user with the same name. */
async function findByAddress(address: string, call: Call): Promise<readonly UserRow[]> {
  const resolved = call.params.flag('resolve') && (await lookUp(address, call)).user;
  if (resolved) return [resolved];
  const prefix = address.replace(/^@/, '').toLowerCase();
  const matches = await topResults(searchForUsers, `@${prefix}`, call.context);
  return matches.filter(
    ({ handle, remote }) => handle === prefix || addressOfHandle(handle).startsWith(prefix) || remote?.address?.startsWith(prefix),
  );
}

async function findPosts(query: string, count: number, call: Call): Promise<readonly PostRow[]> {
  const { params, context } = call;
  if (isUrl(query)) {
    const { post } = await lookUp(query, call);
    return post && !isOutsideScopes(post, context) ? [post] : [];
  }
  const author = params.text('account_id');
  const local = query.replaceAll(/(?<=from:)\S+/g, (handle) => toAccountInput(handle, context));
  const text = author ? `${local} from:${orNotFound(await findUserByNumericId(author, context)).id}` : local;
  const includeChannels = context.session !== null && hasScope(context.session, 'read:statuses');
  const matches = fromConnection(searchCursorKind('POSTS', text), (args) => searchForPosts(context, { ...args, text, includeChannels }));
  const read = await boundedByIds(matches, call);
  const rows: PostRow[] = [];
  let after: Position | undefined;
  for (let requested = 0; requested < count && (requested === 0 || after); requested += limits.pageSizeMax) {
    const part = await read({
      take: 'first',
      count: Math.min(count, limits.pageSizeMax),
      ...(after && { after }),
    });
    rows.push(...part.rows);
    after = part.continuesAt;
  }
  return rows;
}

async function topResults<Row>(find: (context: Context, input: SearchInput) => Promise<Connection<Row>>, text: string, context: Context) {
  return (await find(context, { text, first: limits.pageSizeMax })).edges.map(({ node }) => node);
}

const isUrl = (text: string) => /^https?:\/\/\S+$/.test(text);

/** Apps send `resolve` while the user is still typing, so a failed lookup is not an error. */
function lookUp(text: string, { params, context }: Call): Promise<Resolved> {
  return context.loaders.once(`lookup ${text}`, () =>
    (params.flag('resolve') ? resolveReference : findKnownReference)(context, text).catch((error: unknown) => {
      if (isLookupFailure(error)) return {};
      throw error;
    }),
  );
}
