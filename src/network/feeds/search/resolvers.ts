import { userIdOf } from '../../../events/ids.ts';
import type { UserId } from '../../../events/ids.ts';
import { limits } from '../../../config/limits.ts';
import type { Best, HashtagRow } from './queries.ts';
import type { PostRow } from '../../model/post-row.ts';
import type { UserRow } from '../../model/user-row.ts';
import type { Page, PageRange } from '../../../projections/pages.ts';
import { parseHashtagPrefix } from '../../../text/entities.ts';
import { searchWordsOf } from '../../../text/search-words.ts';
import { Edge, connectionOf, pageRange } from '../../../gateway/connections.ts';
import { postEdge } from '../../model/edges.ts';
import type { CursorKind, PageArguments } from '../../../gateway/connections.ts';
import type { AtLeast } from '../../model/read-your-writes.ts';
import type { Context } from '../../model/context.ts';
import { badUserInput } from '../../../gateway/errors.ts';
import { readHandle } from '../../model/lookups.ts';
import { typeOfNode } from '../../../api/graphql/node.ts';
import { waitForAtLeast } from '../../model/read-your-writes.ts';
import { viewerOf } from '../../../gateway/context.ts';
import { withoutMutedWords } from '../../graph/filters/muted-words.ts';
import { patternOf } from '../../graph/filters/patterns.ts';
import { hidesIn, matchRules } from '../../graph/filters/rules.ts';
import { hasAnyTerm, parsePostSearch } from './parse-search.ts';

interface SearchArguments extends PageArguments, AtLeast {
  readonly text: string;
  readonly type: 'USERS' | 'POSTS' | 'HASHTAGS';
}

export const search = {
  Query: {
    async search(_: unknown, args: SearchArguments, context: Context) {
      const { text, type } = args;
      if (text.length > limits.searchLengthMax)
        throw badUserInput(`A search has at most ${limits.searchLengthMax} characters; this one has ${text.length.toLocaleString('en')}.`);
      const kind: CursorKind = `search/${type}/${text}`;
      const range = pageRange(args, kind, context.services.logId);
      await waitForAtLeast(context, ['network'], args.atLeast);
      return type === 'POSTS' ? findPosts(text, kind, range, context) : findBest(type, text, kind, range, context);
    },
  },
};

async function findPosts(text: string, kind: CursorKind, range: PageRange, context: Context) {
  const { readModel, logId, clock } = context.services;
  const { excluded, ...wanted } = parsePostSearch(text, (typed) => authorOf(typed, context), clock.now());
  const viewer = wanted.inLibrary ? viewerOf(context) : context.viewerId;
  const read = async (part: PageRange) =>
    connectionOf(await readModel.searchPosts(viewer, wanted, part), logId, (row) => postEdge(kind, row));
  return withoutMutedWords(context, 'public', range, read, excluded.length > 0 ? (post) => !hasAnyTerm(post, excluded) : undefined);
}

/** `from:me` is the viewer, and `from:@me` the user of that handle. Null for what cannot be a handle. */
function authorOf(typed: string, context: Context): UserId | null {
  if (typed.toLowerCase() === 'me') return viewerOf(context);
  const handle = readHandle(typed);
  return handle === undefined ? null : userIdOf(handle, context.services.namespace);
}

async function findBest(type: 'USERS' | 'HASHTAGS', text: string, kind: CursorKind, range: PageRange, { services, viewerId }: Context) {
  const { readModel, logId, popular } = services;
  const best: Best<UserRow | HashtagRow> =
    type === 'USERS'
      ? await readModel.searchUsers(
          viewerId,
          { words: searchWordsOf(text), handle: readHandle(text) ?? null, isLookup: text.trim().startsWith('@') },
          popular,
        )
      : await findHashtags(text, viewerId, services);
  // These have no place in the log: a cursor holds the rank.
  return connectionOf(pageOfBest(best, range), logId, ({ rank, row }) => new Edge(kind, { logId, commit: rank, index: 0 }, noId, row));
}

async function findHashtags(text: string, viewerId: UserId | null, { readModel, mutedWords, popular, clock }: Context['services']) {
  const { rows, position } = await readModel.searchHashtags(parseHashtagPrefix(text.replaceAll(/\s/g, '')) ?? null, popular);
  const rules = await mutedWords.of(viewerId, position ?? undefined);
  const isMuted = (written: string) => hidesIn('public', matchRules(rules, written, clock.now()));
  return { rows: rows.filter(({ tag }) => !isMuted(patternOf(`#${tag}`))), position };
}

const noId = '00000000-0000-0000-0000-000000000000';

function pageOfBest<Row>({ rows, position }: Best<Row>, { after, count }: PageRange): Page<{ readonly rank: number; readonly row: Row }> {
  const start = after?.commit ?? 0;
  const ranked = rows.map((row, index) => ({ rank: index + 1, row }));
  return { rows: ranked.slice(start, start + count), hasNextPage: start + count < rows.length, hasPreviousPage: start > 0, position };
}

export function typeOfFound(row: UserRow | PostRow | HashtagRow): string {
  return 'tag' in row ? 'Hashtag' : typeOfNode(row);
}
