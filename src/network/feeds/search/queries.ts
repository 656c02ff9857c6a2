import type { LogId, UserId } from '../../../events/ids.ts';
import { readPage, type List, type Page, type PageRange } from '../../../projections/pages.ts';
import { positionOrNull, type Position } from '../../../events/position.ts';
import { textArray, type Queryable } from '../../../projections/postgres/database.ts';
import { searchSchema } from './projection.ts';
import { spanBits, postSpansSql, postTermsSql } from './tables.ts';
import { authorWord, prefixTerm } from './terms.ts';
import { hiddenFrom, isLimited } from '../../visibility/accounts-sql.ts';
import { isHiddenFromVisitor, passesFeedRules } from '../../visibility/sql.ts';
import { entryRows } from '../../model/rows/entry-row.ts';
import { postColumns, postRow, type PostColumns, type PostRow } from '../../model/rows/post-row.ts';
import { live } from '../../model/sql/live-schema.ts';
import { readPagesWithHistory, type HistoryRange } from '../timelines/history-pages.ts';
import { isOnAuthorsTimeline } from '../../visibility/timelines-sql.ts';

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
  /** A post must have all of these words and terms. */
  readonly words: readonly string[];
  readonly authors: readonly (UserId | null)[];
  /** A post must have one of these terms. */
  readonly dates?: readonly string[] | undefined;
  readonly inLibrary?: boolean;
  /** The words may also be the beginnings of longer words. */
  readonly matchesPrefixes?: boolean;
}

/** An SQL condition on a row of the index. `span` is the number of its long span (see `spanBits`). */
type Match = (span: string) => string;

const spanOfRow = `found.place >> ${spanBits.long}`;

/** The posts that the viewer wrote, reacted to or is mentioned in. */
const library = `select id as post_id from ${live}.posts where author_id = $3::uuid
  ${['likes', 'reposts', 'bookmarks'].map((table) => `union select post_id from ${live}.${table} where user_id = $3::uuid`).join(' ')}
  union select post_id from ${live}.mentions where handle = (select handle from ${live}.users where id = $3::uuid)`;

/** The post is in the viewer's library, or replies to them. */
const involvesViewer = `posts.parent_author_id = $3::uuid
  ${['likes', 'reposts', 'bookmarks'].map((table) => `or exists (select from ${live}.${table} where (user_id, post_id) = ($3::uuid, posts.id) offset 0)`).join(' ')}
  or exists (select from ${live}.mentions join ${live}.users using (handle) where post_id = posts.id and users.id = $3::uuid offset 0)`;

/** A remote author must have agreed to text search (FEP-5feb). Otherwise a post is found only by the members whom it involves. */
const hasConsent = `(posts.remote is null or (not ${isHiddenFromVisitor('$3::uuid', 'posts')}
  and (exists (select from ${live}.remote_actors where user_id = posts.author_id and is_indexable offset 0) or (${involvesViewer}) is true)))`;

/** Posts of a limited account appear only in that account's own searches. */
const isSearchable = `${passesFeedRules('$3::uuid')} and (not ${isLimited('posts.author_id')} or posts.author_id = $3::uuid) and ${hasConsent}`;

/**
 * Joins the index row `found` to its post. The index may be behind or ahead of `posts`, so its terms count only if they come from the version
 * that would be shown.
 */
const isSameVersion = 'posts.id = found.post_id and coalesce(posts.edit_count, 0) = found.edit_count';

const isShown = `(select ${isSearchable} from ${live}.posts where ${isSameVersion})`;

/**
 * The first term identifies the author, so posts of inactive, limited or hidden accounts are excluded without reading their rows.
 * `isShown` excludes the hidden accounts that were not preloaded.
 */
const hasVisibleAuthor = `words[1] not in (
  select '@' || id from preloaded_hidden union all select '@' || user_id from ${live}.absences where state <> 'gone'
  union all select '@' || user_id from ${live}.limitations where user_id is distinct from $3::uuid)`;

/** The most matches that are sorted at once. A long span with more is read one short span at a time (see `spanBits`). */
const sortedMax = 1_000;

/** A rare word costs one index lookup per long span. Everything older than this many spans (33 million commits) is read in one lookup. */
const longSpansMax = 64;

const shortPerLong = 2 ** (spanBits.long - spanBits.short);

const selectMatchesWhere = (matchCondition: string, condition: string) => `
  select place, post_id, edit_count from ${searchSchema}.post_words where ${matchCondition} and ${condition} and place < $1 and place > $2 and ${hasVisibleAuthor}`;

/** A GIN index returns all matches at once, unordered. It is therefore queried span by span, newest first, until the page is full. */
const matches = (match: Match) => `
  with spans as materialized (
    select max(place) >> ${spanBits.long} as latest, min(place) >> ${spanBits.long} as earliest from ${live}.posts where place < $1 and place > $2)
  select of_long.* from spans, generate_series(latest, greatest(earliest, latest - ${longSpansMax - 1}), -1) long, lateral (
    with few as materialized (${selectMatchesWhere(match('long'), `${postSpansSql} @> array[~long]`)} limit ${sortedMax})
    (select * from few where (select count(*) from few) < ${sortedMax} order by place desc)
    union all
    select of_short.* from generate_series(least((long + 1) * ${shortPerLong} - 1, $1 >> ${spanBits.short}), long * ${shortPerLong}, -1) short,
      lateral (${selectMatchesWhere(match('long'), `${postSpansSql} @> array[short]`)} order by place desc) of_short
    where (select count(*) from few) = ${sortedMax}
  ) of_long
  union all (
    ${selectMatchesWhere(match('0'), `(select earliest <= latest - ${longSpansMax} from spans) and place >> ${spanBits.long} <= (select latest - ${longSpansMax} from spans)`)}
    order by place desc)`;

/** Local and remote posts have separate indexes. */
const newestOutsideChannels = [`${isOnAuthorsTimeline} and remote is null`, 'not history and remote is not null']
  .map((origin) => `(select * from ${live}.posts where ${origin} and place < $1 and place > $2 order by place desc)`)
  .join(' union all ');

/**
 * A common word fills the page from a scan of the newest posts. Other words use the index.
 */
const matchingPosts = (match: Match, variant: string): List => ({
  name: `found-posts ${variant}`,
  schema: live,
  with: `${hiddenFrom('$3::uuid')},`,
  // Only used to check whether there is a previous page. The post at the cursor usually settles that, so it is examined first.
  entries: (condition) => `
    select place, id as post_id, null::uuid as reposted_by from (select * from ${live}.posts where ${condition} order by place offset 0) posts
    where (select ${match(spanOfRow)} and ${isSearchable} from ${searchSchema}.post_words found where ${isSameVersion})`,
  page: ({ limit }) => `
    with newest as materialized (
      select place, id as post_id, null::uuid as reposted_by
      from (select * from (${newestOutsideChannels}) merged order by place desc limit ${limit * newestPerEntry}) posts
      where (select ${match(spanOfRow)} from ${searchSchema}.post_words found where ${isSameVersion}) and ${isSearchable}
      order by place desc limit ${limit})
    select * from newest where (select count(*) from newest) = ${limit}
    union all (
      select place, post_id, null::uuid from (${matches(match)} offset 0) found
      where (select count(*) from newest) < ${limit} and ${isShown} limit ${limit})`,
});

/** Starts from the library, which is usually far smaller than the list of all posts with a word. */
const matchingInLibrary = (match: Match, variant: string): List => ({
  name: `found-posts ${variant}`,
  schema: live,
  with: `${hiddenFrom('$3::uuid')}, found as materialized (
    select matching.place, matching.post_id, matching.edit_count from (${library}) library,
      lateral (select * from ${searchSchema}.post_words where post_id = library.post_id offset 0) matching where ${match(`matching.place >> ${spanBits.long}`)}),`,
  entries: (condition) => `select place, post_id, null::uuid as reposted_by from found
    where ${isShown} and ${condition}`,
});

/** Like `matchingPosts`, for imported history. */
function matchingHistory(matchCondition: string, { within, orderBy, limit }: HistoryRange): string {
  return `
    with ${hiddenFrom('$3::uuid')},
    newest as materialized (
      select post_id from (select * from ${searchSchema}.history_words where ${within} order by ${orderBy} limit ${limit} * ${newestPerEntry}) found
      where ${matchCondition} and ${isShown} order by ${orderBy} limit ${limit}),
    matches as materialized (select post_id, created_at, place, edit_count from ${searchSchema}.history_words where ${matchCondition} and ${hasVisibleAuthor}),
    page as materialized (
      select * from newest where (select count(*) from newest) = ${limit}
      union all (
        select post_id from (select * from matches where ${within} order by ${orderBy} offset 0) found
        where (select count(*) from newest) < ${limit} and ${isShown} limit ${limit}))
    select found.* from page, lateral (
      select ${postColumns}, post.created_at, post.place from ${live}.posts post join ${live}.users on users.id = post.author_id
      where post.id = page.post_id offset 0) found
    order by ${orderBy}`;
}

const hasWholeWords: Match = () => `${postTermsSql} @> $4::text[]`;

/**
 * The index finds the posts with the right prefix terms, in the parameter `first`, and each is then checked for the whole prefixes, in the next
 * parameter. To bound that work, only the last two long spans are searched this way.
 */
function hasPrefixes(first: number): Match {
  const recentSpan = `(select (max(place) >> ${spanBits.long}) - 1 from ${live}.posts)`;
  return (span) => `${postTermsSql} @> case when ${span} >= ${recentSpan} then $${first}::text[] else $4::text[] end
    and not exists (select from unnest($${first + 1}::text[]) prefix where strpos(' ' || array_to_string(${postTermsSql}, ' '), ' ' || prefix) = 0 offset 0)`;
}

/** Finds the public posts that match all conditions of the search. */
export async function searchPosts(
  db: Queryable,
  logId: LogId,
  viewer: UserId | null,
  { words, authors, dates, inLibrary = false, matchesPrefixes = false }: PostSearch,
  range: PageRange,
): Promise<Page<PostRow>> {
  const all = [...words, ...authors.map(authorWord)];
  // An empty array would match every post, so an empty search looks for the empty word, which matches none.
  const values = [viewer, textArray(all.length === 0 && !dates && !inLibrary ? [''] : all), ...(dates ? [textArray(dates)] : [])];
  const prefixes = matchesPrefixes ? words.filter((word) => !word.includes(':') && prefixTerm(word)) : [];
  const hasWords = prefixes.length === 0 ? hasWholeWords : hasPrefixes(values.length + 3);
  if (prefixes.length > 0)
    values.push(textArray(all.map((term) => (prefixes.includes(term) ? prefixTerm(term)! : term))), textArray(prefixes));
  const match: Match = (span) => `${hasWords(span)}${dates ? ` and ${postTermsSql} && $5::text[]` : ''}`;
  const variant = `${dates !== undefined} ${inLibrary} ${prefixes.length > 0}`;
  const list = (inLibrary ? matchingInLibrary : matchingPosts)(match, variant);
  // Imported history is not divided into spans.
  const matchCondition = match('0');
  const [page] = await readPagesWithHistory(db, logId, range, {
    listCount: 1,
    regular: async (part) => [await readPage(db, logId, list, entryRows, part, values)],
    async history(part) {
      const found = await db.query<PostColumns>({
        name: `found-history ${variant} ${part.variant}`,
        text: matchingHistory(inLibrary ? `${matchCondition} and post_id in (${library})` : matchCondition, part),
        values: [...part.values, ...values],
      });
      return [found.map((columns) => postRow(logId, columns))];
    },
  });
  return page!;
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
