import { limits } from '../../../config/limits.ts';
import type { Position } from '../../../events/position.ts';
import type { Connection } from '../../../gateway/connections.ts';
import { getPost, getPostByUrl } from '../../../network/content/posts/service/read.ts';
import { searchCursorKind, searchForHashtags, searchForPosts, searchForUsers } from '../../../network/feeds/search/service.ts';
import type { SearchInput } from '../../../network/feeds/search/service.ts';
import { getUser } from '../../../network/identity/accounts/service/profile.ts';
import type { Context } from '../../../network/model/context.ts';
import { parseHandleInput } from '../../../network/model/lookups.ts';
import type { PostRow } from '../../../network/model/post-row.ts';
import type { UserRow } from '../../../network/model/user-row.ts';
import { accountOf } from '../entities/account.ts';
import { statusOf } from '../entities/status.ts';
import { tagOf } from '../entities/words.ts';
import { userAt } from '../ids.ts';
import { boundedByIds, limitOf, present } from '../paging.ts';
import { fromConnection } from '../readers.ts';
import { isOutsideScopes } from '../redaction.ts';
import { openRoute, route } from '../route.ts';
import type { Call } from '../route.ts';
import { found, Refusal } from '../transport/refusal.ts';
import { withoutHost } from './accounts.ts';

/** All before an offset is read, so the results end there. */
const offsetMax = 1_000;

export const searchRoutes = [
  openRoute('GET /api/v2/search', 'read:search', searchAll),
  route('GET accounts/search', 'read:accounts', async (call) => {
    const people = await findPeople(call.params.text('q')?.trim() ?? '', call);
    const offset = call.params.count('offset') ?? 0;
    return Promise.all(people.slice(offset, offset + limitOf(call, 40)).map((user) => accountOf(user, call.context)));
  }),
];

async function searchAll(call: Call) {
  const { params, context } = call;
  const [text, type] = [params.text('q')?.trim() ?? '', params.text('type')];
  const offset = type ? (params.count('offset') ?? 0) : 0;
  if (offset > 0 && context.viewerId === null) throw new Refusal(401, 'Log in to see further results.');
  const end = offset + limitOf(call, 20);

  async function results<Row>(
    name: string,
    find: () => Promise<readonly Row[]>,
    show: (row: Row, context: Context) => Promise<object | null>,
  ) {
    if (text === '' || offset > offsetMax || (type ?? name) !== name) return [];
    return present((await find()).slice(offset, end).map((row) => show(row, context)));
  }

  const findTags = async () => (isUrl(text) ? [] : (await best(searchForHashtags, text, context)).map(({ tag }) => tag));
  const [accounts, statuses, hashtags] = await Promise.all([
    results('accounts', () => findPeople(text, call), accountOf),
    results('statuses', () => findPosts(text, end, call), statusOf),
    results('hashtags', findTags, tagOf),
  ]);
  return { accounts, statuses, hashtags };
}

async function findPeople(text: string, { params, context }: Call): Promise<readonly UserRow[]> {
  if (isUrl(text)) {
    const [, handle = ''] = /^\/(?:@|users\/)(\w+)$/.exec(ownPathOf(text, context)) ?? [];
    return present([getUser(context, { handle })]);
  }
  const name = withoutHost(text, context);
  // Apps look a user up this way before they unblock or unmute them, with or without the @.
  const query = parseHandleInput(name) ? `@${parseHandleInput(name)}` : name;
  // A namesake here must not be taken for somebody of another server.
  const people = /\w@\w/.test(name) ? [] : await best(searchForUsers, query, context);
  if (!params.flag('following') || context.viewerId === null) return people;
  return present(people.map(async (user) => ((await context.loaders.relations.load(user.id)).follows ? user : null)));
}

async function findPosts(typed: string, count: number, call: Call): Promise<readonly PostRow[]> {
  const { params, context } = call;
  if (isUrl(typed)) {
    const url = ownPathOf(typed, context);
    const [, id] = /^\/objects\/(.+)/.exec(url) ?? [];
    const post = await (id ? getPost(context, { id }) : getPostByUrl(context, { url }));
    return post && !isOutsideScopes(post, context) ? [post] : [];
  }
  const author = params.text('account_id');
  const local = typed.replaceAll(/(?<=from:)\S+/g, (handle) => withoutHost(handle, context));
  const text = author ? `${local} from:@${found(await userAt(author, context)).handle}` : local;
  const matches = fromConnection(searchCursorKind('POSTS', text), (args) => searchForPosts(context, { ...args, text }));
  const read = await boundedByIds(matches, call);
  const rows: PostRow[] = [];
  let after: Position | undefined;
  for (let asked = 0; asked < count && (asked === 0 || after); asked += limits.pageSizeMax) {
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

async function best<Row>(find: (context: Context, input: SearchInput) => Promise<Connection<Row>>, text: string, context: Context) {
  return (await find(context, { text, first: limits.pageSizeMax })).edges.map(({ node }) => node);
}

const isUrl = (text: string) => /^https?:\/\/\S+$/.test(text);

/** Empty for an address elsewhere: nothing is fetched. */
function ownPathOf(url: string, { clientInfo: { publicUrl } }: Context): string {
  return url.startsWith(`${publicUrl}/`) ? url.slice(publicUrl.length).replace(/\/?(?:[?#].*)?$/, '') : '';
}
