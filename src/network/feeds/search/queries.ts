import type { LogId, UserId } from '../../../events/ids.ts';
import type { List, Page, PageRange } from '../../../projections/pages.ts';
import { positionOrNull, type Position } from '../../../events/position.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { spanBits, postSpansSql } from './tables.ts';
import { authorWord, prefixTerm } from './terms.ts';
import { hiddenFrom } from '../../visibility/accounts-sql.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import { live } from '../../model/sql/live-schema.ts';
import { readPageWithHistory, type HistoryRange } from '../../content/posts/history-pages.ts';
import { postsInChannel, postsInReadableChannels, publicPosts, withoutPrivateStrangers, type PostIndex } from './post-indexes.ts';
import { hasAllTerms, hasOneTerm, type Bind, type Match } from './match.ts';

/** The top results, best first. */
export interface RankedResults<Row> {
  readonly rows: readonly Row[];
  readonly position: Position | null;
}

export interface HashtagRow {
  readonly tag: string;
  /** `tag` with its usual capitals. */
  readonly name: string;
  /** The number of public posts with the hashtag. */
  readonly postCount: number;
}

/** The most users or hashtags that a search returns. */
export const rankedResultsMax = 100;

/** If at least one in this many posts matches, scanning the newest posts fills the page and the index is not needed. */
const newestPerEntry = 25;

export interface PostSearch {
  /** A post must have all of these words. */
  readonly words: readonly string[];
  /** It must also have these, for which no other form or longer word can stand. */
  readonly terms?: readonly string[];
  /** Each list starts with one of `words`, for which the others can stand. */
  readonly forms?: readonly (readonly string[])[];
  readonly authors: readonly (UserId | null)[];
  /** A post must have one of these terms. */
  readonly dates?: readonly string[] | undefined;
  readonly inLibrary?: boolean;
  readonly outsideLibrary?: boolean;
  /** The words may also be the beginnings of longer words. */
  readonly matchesPrefixes?: boolean;
  /** Also searches the channels that the viewer can read. */
  readonly includesChannels?: boolean;
  /** Searches only this channel. The caller has checked that the viewer can read it. */
  readonly channelId?: UserId | undefined;
}

const spanOfRow = `found.place >> ${spanBits.long}`;

/** The posts that the viewer wrote, reacted to or is mentioned in. */
const library = `select id as post_id from ${live}.posts where author_id = $3::uuid
  ${['likes', 'reposts', 'bookmarks'].map((table) => `union select post_id from ${live}.${table} where user_id = $3::uuid`).join(' ')}
  union select post_id from ${live}.mentions where user_key = (select user_key from ${live}.users where id = $3::uuid)`;

/**
 * Joins the index row `found` to its post. The index may be behind or ahead of `posts`, so its terms count only if they come from the version
 * that would be shown.
 */
const isSameVersion = 'posts.id = found.post_id and coalesce(posts.edit_count, 0) = found.edit_count';

const isShownBy = (indexes: readonly PostIndex[]): string =>
  `(select ${indexes.map(({ isSearchable }) => `(${isSearchable})`).join(' or ')} from ${live}.posts where ${isSameVersion})`;

/** The most matches that are sorted at once. A long span with more is read one short span at a time (see `spanBits`). */
const sortedMax = 1_000;

/** A rare word costs one index lookup per long span. Everything older than this many spans (33 million commits) is read in one lookup. */
const longSpansMax = 64;

const shortPerLong = 2 ** (spanBits.long - spanBits.short);

const selectMatchesWhere = ({ table, isCandidate }: PostIndex, matchCondition: string, condition: string) => `
  select place, post_id, edit_count from ${table} where ${matchCondition} and ${condition} and place < $1 and place > $2 and ${isCandidate}`;

/** A GIN index returns all matches at once, unordered. It is therefore queried span by span, newest first, until the page is full. */
const matches = (index: PostIndex, match: Match) => `
  with spans as materialized (
    select max(place) >> ${spanBits.long} as latest, min(place) >> ${spanBits.long} as earliest from ${live}.posts where place < $1 and place > $2)
  select of_long.* from spans, generate_series(latest, greatest(earliest, latest - ${longSpansMax - 1}), -1) long, lateral (
    with few as materialized (${selectMatchesWhere(index, match('long'), `${postSpansSql} @> array[~long]`)} limit ${sortedMax})
    (select * from few where (select count(*) from few) < ${sortedMax} order by place desc)
    union all
    select of_short.* from generate_series(least((long + 1) * ${shortPerLong} - 1, $1 >> ${spanBits.short}), long * ${shortPerLong}, -1) short,
      lateral (${selectMatchesWhere(index, match('long'), `${postSpansSql} @> array[short]`)} order by place desc) of_short
    where (select count(*) from few) = ${sortedMax}
  ) of_long
  union all (
    ${selectMatchesWhere(index, match('0'), `(select earliest <= latest - ${longSpansMax} from spans) and place >> ${spanBits.long} <= (select latest - ${longSpansMax} from spans)`)}
    order by place desc)`;

/** A common word fills the page from a scan of the newest posts. Other words use the index. */
const selectPage = (index: PostIndex, match: Match, limit: number): string => `
  with newest as materialized (
    select place, id as post_id, null::uuid as reposted_by from (${index.newest(limit * newestPerEntry)}) posts
    where (select ${match(spanOfRow)} from ${index.table} found where ${isSameVersion}) and ${index.isSearchable}
    order by place desc limit ${limit})
  select * from newest where (select count(*) from newest) = ${limit}
  union all (
    select place, post_id, null::uuid from (${matches(index, match)} offset 0) found
    where (select count(*) from newest) < ${limit} and ${isShownBy([index])} limit ${limit})`;

const ctesOf = (indexes: readonly PostIndex[]): string =>
  `${hiddenFrom('$3::uuid')}, ${indexes.map((index) => index.with ?? '').join(' ')}`;

const matchingPosts = (indexes: readonly PostIndex[], match: Match, variant: string): List => ({
  name: `found-posts ${variant}`,
  schema: live,
  with: ctesOf(indexes),
  // Only used to check whether there is a previous page. The post at the cursor usually settles that, so it is examined first.
  entries: (condition) => `
    select place, id as post_id, null::uuid as reposted_by from (select * from ${live}.posts where ${condition} order by place offset 0) posts
    where ${indexes.map(({ table, isSearchable }) => `(select ${match(spanOfRow)} and ${isSearchable} from ${table} found where ${isSameVersion})`).join(' or ')}`,
  page: ({ limit }) =>
    `select * from (${indexes.map((index) => `(${selectPage(index, match, limit)})`).join(' union all ')}) pages order by place desc`,
});

/** Starts from the library, which is usually far smaller than the list of all posts with a word. */
function matchingInLibrary(indexes: readonly PostIndex[], match: Match, variant: string): List {
  const selectMatch = ({ table }: PostIndex) => `select place, post_id, edit_count
    from (select * from ${table} where post_id = library.post_id offset 0) found where ${match(spanOfRow)}`;
  return {
    name: `found-posts ${variant}`,
    schema: live,
    with: `${ctesOf(indexes)} found as materialized (
      select matching.* from (${library}) library, lateral (${indexes.map(selectMatch).join(' union all ')}) matching),`,
    entries: (condition) => `select place, post_id, null::uuid as reposted_by from found where ${isShownBy(indexes)} and ${condition}`,
  };
}

/** Like `selectPage`, for history. */
function selectHistoryPage(index: PostIndex, matchCondition: string, { within, orderBy, limit }: HistoryRange): string {
  const { historyTable, historyPart = 'true', isCandidate } = index;
  const isShown = isShownBy([index]);
  return `
    with newest as materialized (
      select post_id from (select * from ${historyTable} where ${historyPart} and ${within} order by ${orderBy} limit ${limit} * ${newestPerEntry}) found
      where ${matchCondition} and ${isShown} order by ${orderBy} limit ${limit}),
    matches as materialized (select post_id, created_at, place, edit_count from ${historyTable} where ${matchCondition} and ${isCandidate})
    select * from newest where (select count(*) from newest) = ${limit}
    union all (
      select post_id from (select * from matches where ${within} order by ${orderBy} offset 0) found
      where (select count(*) from newest) < ${limit} and ${isShown} limit ${limit})`;
}

/** Finds the posts that match all conditions of the search. */
export function searchPosts(
  db: Queryable,
  logId: LogId,
  viewer: UserId | null,
  search: PostSearch,
  range: PageRange,
): Promise<Page<PostRow>> {
  const { words, forms = [], authors, dates, channelId } = search;
  const { inLibrary = false, outsideLibrary = false, matchesPrefixes = false, includesChannels = false } = search;
  const values: (string | null)[] = [viewer];
  // `$1` and `$2` are the bounds of the page.
  const bind: Bind = (value) => `$${values.push(value) + 2}`;
  const exact = [...(search.terms ?? []), ...authors.map(authorWord)];
  const withoutForms = words.filter((word) => !forms.some(([first]) => first === word));
  const prefixes = matchesPrefixes ? withoutForms.filter((word) => !exact.includes(word) && prefixTerm(word)) : [];
  // An empty search looks for the empty word, which no post has.
  const terms = words.length + exact.length === 0 && !dates && !inLibrary ? [''] : [...withoutForms, ...exact];
  const conditions = [
    ...(terms.length > 0 ? [hasAllTerms(bind, terms, prefixes)] : []),
    ...forms.map((each) => hasOneTerm(bind, each, matchesPrefixes)),
    ...(dates ? [hasOneTerm(bind, dates, false)] : []),
    ...(outsideLibrary ? [() => `not exists (select from (${library}) own (id) where own.id = post_id offset 0)`] : []),
  ];
  const match: Match = (span) => conditions.map((condition) => condition(span)).join(' and ') || 'true';
  const flags = [
    terms.length > 0,
    prefixes.length > 0,
    matchesPrefixes,
    dates !== undefined,
    inLibrary,
    outsideLibrary,
    authors.length > 0,
  ];
  const variant = `${flags.map(Number).join('')} ${forms.length}`;
  const toList = inLibrary ? matchingInLibrary : matchingPosts;
  // History is not divided into spans.
  const matchesHistory = inLibrary ? `${match('0')} and post_id in (${library})` : match('0');
  const read = (indexes: readonly PostIndex[], scope: string) => {
    const history = (part: HistoryRange) =>
      indexes.map((index) => `(${selectHistoryPage(index, matchesHistory, part)})`).join(' union all ');
    return readPageWithHistory(db, logId, { ...toList(indexes, match, `${variant} ${scope}`), history }, range, values);
  };
  if (channelId === undefined && !includesChannels) return read([publicPosts], 'public');
  const all = channelId === undefined ? postsInReadableChannels : postsInChannel(`${bind(channelId)}::uuid`);
  const inChannels = authors.length > 0 ? withoutPrivateStrangers(all) : all;
  return channelId === undefined ? read([publicPosts, inChannels], 'all') : read([inChannels], 'channel');
}

/** Returns one row with the read model's position even if the search has no results. */
export const selectWithCheckpoint = `select always.read_at, rows.* from (
  select (select place from starling.checkpoints where projection = '${live}') as read_at) always`;

export function toRankedResults<Found extends { readonly read_at: string | null }, Row>(
  logId: LogId,
  found: readonly Found[],
  toRows: (columns: Found) => readonly Row[],
): RankedResults<Row> {
  return { rows: found.flatMap(toRows), position: positionOrNull(logId, found[0]?.read_at ?? null) };
}
