import { limits } from '../../../config/limits.ts';
import type { UserId, LogId } from '../../../events/ids.ts';
import { Edge, toConnection, pageRange, type PageArguments, type Connection } from '../../../gateway/connections.ts';
import type { CursorKind } from '../../../gateway/cursors.ts';
import { isProduct, viewerOf } from '../../../gateway/context.ts';
import { badUserInput } from '../../../gateway/errors.ts';
import { serverMessage } from '../../../i18n/server-message.ts';
import type { Page, PageRange } from '../../../projections/pages.ts';
import { parseHashtagPrefix } from '../../../text/entities.ts';
import { isStaff, loadChannel } from '../../content/channels/service/access.ts';
import { emptyConnection, viewerCanRead } from '../../content/channels/service/read.ts';
import { parseChannelId, type ChannelRow } from '../../model/values/channel.ts';
import { withoutMutedWords } from '../../graph/filters/muted-words.ts';
import { toPattern } from '../../graph/filters/patterns.ts';
import { hidesIn, matchRules } from '../../graph/filters/rules.ts';
import type { Context } from '../../model/context.ts';
import { postEdge } from '../../model/rows/edges.ts';
import { parseAccountInput, resolveUserId } from '../../model/lookups.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import { waitForAtLeast, type AtLeast } from '../../model/read-your-writes.ts';
import type { UserRow } from '../../model/rows/user-row.ts';
import { toPostCheck } from './check-post.ts';
import { splitNameQuery } from './name-words.ts';
import { authorsIn, parsePostSearch } from './parse-search.ts';
import { searchPosts, type RankedResults, type HashtagRow } from './queries.ts';
import { searchChannels } from './search-channels.ts';
import { searchHashtags } from './search-hashtags.ts';
import { searchUsers } from './search-users.ts';
import { findWordForms } from './word-forms.ts';
import { tokenizeQuery } from '../../../text/search-words.ts';
import { getUser } from '../../identity/accounts/service/profile.ts';
import { findMatchedByForgottenName } from './forgotten-names.ts';

export interface SearchInput extends PageArguments, AtLeast {
  readonly text: string;
  readonly broad?: boolean | null;
  readonly wordForms?: boolean | null;
  readonly language?: string | null;
  readonly includeChannels?: boolean | null;
  readonly channel?: string | null;
}

type SearchType = 'USERS' | 'POSTS' | 'HASHTAGS' | 'CHANNELS';

export const searchCursorKind = (type: SearchType, text: string): CursorKind => `search/${type}/${text}`;

export async function searchForPosts(context: Context, input: SearchInput): Promise<Connection<PostRow>> {
  const { text, kind, range } = await prepareSearch(context, 'POSTS', input);
  const { database, searchIndex, logId, clock } = context.services;
  const authors = new Map(await Promise.all(authorsIn(text).map(async (name) => [name, await resolveAuthor(name, context)] as const)));
  const { checks, ...search } = parsePostSearch(text, (name) => authors.get(name) ?? null, clock.now());
  const viewer = search.inLibrary || search.outsideLibrary ? viewerOf(context) : context.viewerId;
  const channelId = typeof input.channel === 'string' ? await findReadableChannelId(context, input.channel) : undefined;
  if (channelId === null) return emptyConnection(context);
  const formsOf = async (words: readonly string[]) =>
    input.wordForms === false || words.length === 0 ? [] : findWordForms(database, words, await languagesOf(context, input));
  const [forms, excludedForms] = await Promise.all([formsOf(search.words), formsOf(checks.excludedWords)]);
  const options = { forms, matchesPrefixes: input.broad ?? false, includesChannels: input.includeChannels ?? true, channelId };
  await searchIndex.waitUntilCurrent();
  const hiddenIds = new Set<string>();
  const words = [...search.words, ...forms.flat(), ...checks.phrases.flatMap(tokenizeQuery)];
  async function read(part: PageRange): Promise<Connection<PostRow>> {
    const page = await searchIndex.read((db) => searchPosts(db, logId, viewer, { ...search, ...options }, part));
    for (const { id } of await findMatchedByForgottenName(context.services, page.rows, words)) hiddenIds.add(id);
    return toConnection(page, logId, (row) => postEdge(kind, row));
  }
  const passes = toPostCheck(checks, excludedForms.flat());
  return withoutMutedWords(context, 'public', range, read, (post) => !hiddenIds.has(post.id) && (passes?.(post) ?? true));
}

export async function searchForUsers(context: Context, input: SearchInput): Promise<Connection<UserRow>> {
  const { text, kind, range } = await prepareSearch(context, 'USERS', input);
  const { database, logId, popular } = context.services;
  const typed = parseAccountInput(text);
  const holder = typed && (await getUser(context, { handle: typed }));
  const search = {
    words: splitNameQuery(text),
    handle: holder?.handle ?? typed ?? null,
    formerHolderId: holder && holder.handle !== typed ? holder.id : undefined,
    isLookup: text.trim().startsWith('@'),
    includesProfiles: input.broad ?? false,
    listsEveryone: context.hasServerKey,
  };
  return rankedConnection(await searchUsers(database, logId, context.viewerId, search, popular), kind, range, logId);
}

export async function searchForHashtags(context: Context, input: SearchInput): Promise<Connection<HashtagRow>> {
  const { text, kind, range } = await prepareSearch(context, 'HASHTAGS', input);
  const { database, logId, mutedWords, popular, clock } = context.services;
  const { rows, position } = await searchHashtags(database, logId, parseHashtagPrefix(text.replaceAll(/\s/g, '')) ?? null, popular);
  const rules = await mutedWords.rulesFor(context.viewerId, position ?? undefined);
  const isMuted = (pattern: string) => hidesIn('public', matchRules(rules, pattern, clock.now()));
  return rankedConnection({ rows: rows.filter(({ tag }) => !isMuted(toPattern(`#${tag}`))), position }, kind, range, logId);
}

export async function searchForChannels(context: Context, input: SearchInput): Promise<Connection<ChannelRow>> {
  const { text, kind, range } = await prepareSearch(context, 'CHANNELS', input);
  const { database, logId } = context.services;
  const list = isProduct(context) || (await isStaff(context)) ? 'all' : 'listed';
  const { rows: ids, position } = await searchChannels(database, logId, context.viewerId, { words: splitNameQuery(text), list });
  const rows = await Promise.all(ids.map(async (id) => (await loadChannel(context, id))!));
  return rankedConnection({ rows, position }, kind, range, logId);
}

/** English words are common on a site in any language. */
async function languagesOf({ services }: Context, { language }: SearchInput): Promise<string[]> {
  return ['en', (await services.about.read()).language, language].flatMap((tag) => tag ?? []);
}

/** Null if there is no such channel, or if the viewer cannot read it. */
async function findReadableChannelId(context: Context, input: string): Promise<UserId | null> {
  const id = parseChannelId(input);
  const channel = id && (await loadChannel(context, id));
  return channel && (await viewerCanRead(context, channel)) ? channel.id : null;
}

async function prepareSearch(context: Context, type: SearchType, args: SearchInput) {
  const { text } = args;
  if (text.length > limits.searchLengthMax)
    throw badUserInput(serverMessage('error.searchTooLong', { max: limits.searchLengthMax, length: text.length }));
  const kind = searchCursorKind(type, text);
  const range = pageRange(args, kind, context.services.logId);
  await waitForAtLeast(context, ['network'], args.atLeast);
  return { text, kind, range };
}

/** `from:me` is the viewer, and `from:@me` is the user with the handle "me". */
async function resolveAuthor(handleInput: string, context: Context): Promise<UserId | undefined> {
  if (handleInput.toLowerCase() === 'me') return viewerOf(context);
  return resolveUserId(handleInput, context);
}

/** Ranked results have no log position, so a cursor holds the rank. */
function rankedConnection<Row>(results: RankedResults<Row>, kind: CursorKind, range: PageRange, logId: LogId): Connection<Row> {
  return toConnection(
    paginateResults(results, range),
    logId,
    ({ rank, row }) => new Edge(kind, { logId, commit: rank, index: 0 }, noId, row),
  );
}

const noId = '00000000-0000-0000-0000-000000000000';

function paginateResults<Row>(
  { rows, position }: RankedResults<Row>,
  { after, count }: PageRange,
): Page<{ readonly rank: number; readonly row: Row }> {
  const start = after?.commit ?? 0;
  const ranked = rows.map((row, index) => ({ rank: index + 1, row }));
  return { rows: ranked.slice(start, start + count), hasNextPage: start + count < rows.length, hasPreviousPage: start > 0, position };
}
