import type { LogId, UserId } from '../../../events/ids.ts';
import { readPage } from '../../../projections/pages.ts';
import type { List, Page, PageRange } from '../../../projections/pages.ts';
import { positionOrNull } from '../../../events/position.ts';
import { textArray } from '../../../projections/postgres/database.ts';
import type { Session } from '../../../projections/postgres/database.ts';
import type { PostColumns, PostRow } from '../../model/post-row.ts';
import { spanBits, spansOfPost, termsOfPost } from './tables.ts';
import { authorWord } from './terms.ts';
import { hiddenFrom, isLimited } from '../../visibility/accounts-sql.ts';
import { passesFeedRules } from '../../visibility/sql.ts';
import { entryRows } from '../../model/entry-row.ts';
import { postColumns, postRow } from '../../model/post-row.ts';
import { live } from '../../model/live-schema.ts';
import type { Position } from '../../../events/position.ts';
import { readPagesWithHistory } from '../timelines/history-pages.ts';
import type { HistoryRange } from '../timelines/history-pages.ts';

/** What is best among all that was found, the best first. */
export interface RankedResults<Row> {
  readonly rows: readonly Row[];
  readonly position: Position | null;
}

export interface HashtagRow {
  readonly tag: string;
  /** Public posts that have it. */
  readonly postCount: number;
}

/** Users and hashtags that a search finds at the most. */
export const bestMax = 100;

/** Where one in this many posts has the words, a page of them is among the newest posts, and the others are not looked at. */
const newestPerEntry = 25;

export interface PostSearch {
  /** A post must have all of these words and terms. */
  readonly words: readonly string[];
  readonly authors: readonly (UserId | null)[];
  /** A post must have one of these terms. */
  readonly dates?: readonly string[] | undefined;
  readonly inLibrary?: boolean;
}

/** The posts that the viewer wrote, reacted to or is mentioned in. */
const library = `select id as post_id from ${live}.posts where author_id = $3::uuid
  ${['likes', 'reposts', 'bookmarks'].map((table) => `union select post_id from ${live}.${table} where user_id = $3::uuid`).join(' ')}
  union select post_id from ${live}.mentions where handle = (select handle from ${live}.users where id = $3::uuid)`;

/** Who is limited is found by nobody else. */
const shows = `${passesFeedRules('$3::uuid')} and (not ${isLimited('posts.author_id')} or posts.author_id = $3::uuid)`;

/** The first word names the author. So what an account that is away or hidden has written is left out without looking at each post. */
const byAuthorsWhoShow = `words[1] not in (
  select '@' || id from hidden union all select '@' || user_id from ${live}.absences where state <> 'gone'
  union all select '@' || user_id from ${live}.limitations where user_id is distinct from $3::uuid)`;

/** So many posts are sorted at once. Where a long span has more, its short ones are read. */
const sortedMax = 1_000;

/** Each costs a rare word a look into the index. What is older, by 33 million commits, is read at once. */
const longSpansMax = 64;

const shortPerLong = 2 ** (spanBits.long - spanBits.short);

const matchesIf = (has: string, condition: string) => `
  select place, post_id from ${live}.post_words where ${has} and ${condition} and place < $1 and place > $2 and ${byAuthorsWhoShow}`;

/** The index gives all posts with a word at once, in no order. So it is asked span by span, the newest first, and no further than the page needs. */
const matches = (has: string) => `
  with spans as materialized (
    select max(place) >> ${spanBits.long} as latest, min(place) >> ${spanBits.long} as earliest from ${live}.posts where place < $1 and place > $2)
  select of_long.* from spans, generate_series(latest, greatest(earliest, latest - ${longSpansMax - 1}), -1) long, lateral (
    with few as materialized (${matchesIf(has, `${spansOfPost} @> array[~long]`)} limit ${sortedMax})
    (select * from few where (select count(*) from few) < ${sortedMax} order by place desc)
    union all
    select of_short.* from generate_series(least((long + 1) * ${shortPerLong} - 1, $1 >> ${spanBits.short}), long * ${shortPerLong}, -1) short,
      lateral (${matchesIf(has, `${spansOfPost} @> array[short]`)} order by place desc) of_short
    where (select count(*) from few) = ${sortedMax}
  ) of_long
  union all (
    ${matchesIf(has, `(select earliest <= latest - ${longSpansMax} from spans) and place >> ${spanBits.long} <= (select latest - ${longSpansMax} from spans)`)}
    order by place desc)`;

/** `has` is the condition on a row of words. A word that many posts have now is found among the newest, one after the other, and any other by the index. */
const foundPosts = (has: string, variant: string): List => ({
  name: `found-posts ${variant}`,
  schema: live,
  with: `${hiddenFrom('$3::uuid')},`,
  // Asked whether any lie before a cursor. The post at the cursor answers that, so it comes first.
  entries: (condition) => `
    select place, id as post_id, null::uuid as reposted_by from (select * from ${live}.posts where ${condition} order by place offset 0) posts
    where (select ${has} and ${shows} from ${live}.post_words where post_id = posts.id)`,
  page: ({ limit }) => `
    with newest as materialized (
      select place, id as post_id, null::uuid as reposted_by
      from (select * from ${live}.posts where not history and place < $1 and place > $2 order by place desc limit ${limit * newestPerEntry}) posts
      where (select ${has} from ${live}.post_words where post_id = posts.id) and ${shows}
      order by place desc limit ${limit})
    select * from newest where (select count(*) from newest) = ${limit}
    union all (
      select place, post_id, null::uuid from (${matches(has)} offset 0) found
      where (select count(*) from newest) < ${limit} and (select ${shows} from ${live}.posts where posts.id = found.post_id) limit ${limit})`,
});

/** Starts from the library, which is usually far smaller than the list of all posts with a word. */
const foundInLibrary = (has: string, variant: string): List => ({
  name: `found-posts ${variant}`,
  schema: live,
  with: `${hiddenFrom('$3::uuid')}, found as materialized (
    select matching.place, matching.post_id from (${library}) library,
      lateral (select * from ${live}.post_words where post_id = library.post_id offset 0) matching where ${has}),`,
  entries: (condition) => `select place, post_id, null::uuid as reposted_by from found
    where (select ${shows} from ${live}.posts where posts.id = found.post_id) and ${condition}`,
});

/** Like `foundPosts`: a common word fills the page from the newest rows, and any other is found by the index. */
function foundHistory(has: string, { within, orderBy, limit }: HistoryRange): string {
  const isShown = `(select ${shows} from ${live}.posts where posts.id = found.post_id)`;
  return `
    with ${hiddenFrom('$3::uuid')},
    newest as materialized (
      select post_id from (select * from ${live}.history_words where ${within} order by ${orderBy} limit ${limit} * ${newestPerEntry}) found
      where ${has} and ${isShown} order by ${orderBy} limit ${limit}),
    matches as materialized (select post_id, created_at, place from ${live}.history_words where ${has} and ${byAuthorsWhoShow}),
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

/** Public posts with all the words, by all the authors. */
export async function searchPosts(
  session: Session,
  logId: LogId,
  viewer: UserId | null,
  { words, authors, dates, inLibrary = false }: PostSearch,
  range: PageRange,
): Promise<Page<PostRow>> {
  const all = [...words, ...authors.map(authorWord)];
  // Every post has all of no words. No post has an empty one.
  const values = [viewer, textArray(all.length === 0 && !dates && !inLibrary ? [''] : all), ...(dates ? [textArray(dates)] : [])];
  const has = `${termsOfPost} @> $4::text[]${dates ? ` and ${termsOfPost} && $5::text[]` : ''}`;
  const variant = `${dates !== undefined} ${inLibrary}`;
  const list = (inLibrary ? foundInLibrary : foundPosts)(has, variant);
  const [page] = await readPagesWithHistory(session, logId, range, {
    listCount: 1,
    regular: async (part) => [await readPage(session, logId, list, entryRows, part, values)],
    async history(part) {
      const found = await session.query<PostColumns>({
        name: `found-history ${variant} ${part.variant}`,
        text: foundHistory(inLibrary ? `${has} and post_id in (${library})` : has, part),
        values: [...part.values, ...values],
      });
      return [found.map((columns) => postRow(logId, columns))];
    },
  });
  return page!;
}

/** A row also where nothing is found. */
export const readAt = `select always.read_at, rows.* from (
  select (select place from starling.checkpoints where projection = '${live}') as read_at) always`;

export function bestOf<Found extends { readonly read_at: string | null }, Row>(
  logId: LogId,
  found: readonly Found[],
  rowsOf: (columns: Found) => readonly Row[],
): RankedResults<Row> {
  return { rows: found.flatMap(rowsOf), position: positionOrNull(logId, found[0]?.read_at ?? null) };
}
