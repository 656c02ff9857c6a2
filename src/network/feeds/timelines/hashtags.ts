import { limits } from '../../../config/limits.ts';
import type { LogId, UserId } from '../../../events/ids.ts';
import { unpackPosition, type Position } from '../../../events/position.ts';
import { boundsOf, readPage, type List, type Page, type PageRange } from '../../../projections/pages.ts';
import { plainArray, textArray, type Queryable } from '../../../projections/postgres/database.ts';
import { readHistory, readPagesWithHistory, type HistoryRange } from '../../content/posts/history-pages.ts';
import { mergeTagUses, postTagKeys, selectTaggedEntries } from '../../content/posts/tagged-sql.ts';
import { entryRows } from '../../model/rows/entry-row.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import { hiddenFrom } from '../../visibility/accounts-sql.ts';
import { isListedFor } from '../../visibility/sql.ts';
import { mergeTaggedInChannels, selectTaggedInChannels } from './channel-hashtags.ts';
import { selectTaggedHistory } from './history-hashtags.ts';
import type { TimelineScope } from './scope.ts';

/** Hashtags are given by their keys. */
export interface HashtagFilter {
  /** There is at least one. */
  readonly anyOf: readonly string[];
  readonly allOf?: readonly string[];
  readonly noneOf?: readonly string[];
  /** The default is `ALL`. */
  readonly scope?: TimelineScope;
  readonly onlyMedia?: boolean;
  /** The hashtags whose posts are examined: `anyOf`, which is the default, or one of `allOf`. */
  readonly source?: readonly string[];
  /** Adds the posts in the channels that the viewer can read. Use it only with a single tag in `anyOf`, and no filter that could exclude a local post. */
  readonly includesChannels?: boolean;
  /** Continues with migrated history. It has the same restriction. */
  readonly includesHistory?: boolean;
}

/** A part of a range that a page can search at a bounded cost. */
export interface SearchWindow {
  readonly source: readonly string[];
  /** The last position in the window, in the order of reading. Undefined if it covers the whole range. */
  readonly last: Position | undefined;
}

const originsOf = ({ scope = 'ALL' }: HashtagFilter): string => plainArray({ ALL: [false, true], LOCAL: [false], REMOTE: [true] }[scope]);

const isShown = `${postTagKeys} && $6::text[] and ${postTagKeys} @> $7::text[] and not ${postTagKeys} && $8::text[] and ${isListedFor('$3::uuid')}`;

/** `$3` is the viewer, `$4` the source and `$5` the wanted values of `is_remote`. `$6` to `$8` are `anyOf`, `allOf` and `noneOf`. */
function hashtagTimeline(sourceCount: number, onlyMedia: boolean): List {
  const tags = Array.from({ length: sourceCount }, (_, index) => `($4::text[])[${index + 1}]`);
  const isWanted = (isRemote: boolean) =>
    `${isRemote} = any($5::boolean[]) and ${onlyMedia ? 'has_media' : true} and place < $1 and place > $2`;
  return {
    name: `hashtag-timeline ${sourceCount} ${onlyMedia}`,
    schema: live,
    with: `${hiddenFrom('$3::uuid')},`,
    // Only GraphQL looks behind a cursor, and it has no filters.
    entries: (condition) => selectTaggedEntries(tags[0]!, isListedFor('$3::uuid'), condition),
    pageOfAnySize: (order, limit) => `
      select distinct on (place) place, post_id, null::uuid as reposted_by from (${mergeTagUses(tags, order, isWanted)}) uses
      where exists (select from ${live}.posts where posts.id = post_id and ${isShown} offset 0) order by place ${order} limit ${limit}`,
  };
}

function withChannels({ name, entries, pageOfAnySize, ...list }: List): List {
  const tag = '($4::text[])[1]';
  return {
    ...list,
    name: `${name} channels`,
    entries: (condition) => `(${entries!(condition)}) union all (${selectTaggedInChannels('$3::uuid', tag, condition)})`,
    pageOfAnySize: (order, limit) =>
      `(${pageOfAnySize!(order, limit)}) union all (${mergeTaggedInChannels('$3::uuid', tag, order, limit)}) order by place ${order}`,
  };
}

/** `$3` is the viewer, and `$4` the tag. */
const taggedHistory = (includesChannels: boolean) => ({
  name: `hashtag-timeline ${includesChannels}`,
  with: `${hiddenFrom('$3::uuid')},`,
  history: (range: HistoryRange) => selectTaggedHistory('$3::uuid', '$4::text', includesChannels, range),
});

/** With `allOf` or `noneOf`, limit the range to a `SearchWindow`. */
export async function readHashtagTimeline(
  db: Queryable,
  logId: LogId,
  viewer: UserId | null,
  filter: HashtagFilter,
  range: PageRange,
): Promise<Page<PostRow>> {
  const { anyOf, allOf = [], noneOf = [], source = anyOf, onlyMedia = false, includesChannels = false } = filter;
  const values = [viewer, textArray(source), originsOf(filter), ...[anyOf, allOf, noneOf].map((tags) => textArray(tags))];
  const list = hashtagTimeline(source.length, onlyMedia);
  const readRegular = (part: PageRange) => readPage(db, logId, includesChannels ? withChannels(list) : list, entryRows, part, values);
  if (!filter.includesHistory) return readRegular(range);
  const [page] = await readPagesWithHistory(db, logId, range, {
    listCount: 1,
    regular: async (part) => [await readRegular(part)],
    history: async (part) => [await readHistory(db, logId, taggedHistory(includesChannels), part, [viewer, anyOf[0]])],
  });
  return page!;
}

/**
 * No index covers a combination of hashtags, so a search for one could read every post with a popular hashtag. This chooses the source whose
 * next uses reach furthest, which is the rarest one here.
 */
export async function findSearchWindow(db: Queryable, logId: LogId, filter: HashtagFilter, range: PageRange): Promise<SearchWindow> {
  const { anyOf, allOf = [], onlyMedia = false } = filter;
  const order = range.take === 'first' ? 'desc' : 'asc';
  const ends = await db.query<{ tag: string; place: string }>({
    name: `hashtag-window ${order} ${onlyMedia}`,
    text: `select wanted.tag, place from unnest($3::text[]) wanted (tag), unnest($4::boolean[]) origin (wants_remote), lateral (
        select place from ${live}.hashtags where tag = wanted.tag and is_remote = wants_remote and ${onlyMedia ? 'has_media' : true}
          and place < $1 and place > $2 order by place ${order} offset ${limits.pageSizeMax} limit 1) last
      order by place ${order}`,
    values: [...boundsOf(range), textArray([...anyOf, ...allOf]), originsOf(filter)],
  });
  const sources = [...allOf.map((tag) => [tag]), anyOf];
  const reaches = sources.map((source) => ends.findIndex(({ tag }) => source.includes(tag)));
  const best = reaches.includes(-1) ? -1 : Math.max(...reaches);
  const end = ends[best];
  return { source: sources[reaches.indexOf(best)]!, last: end && unpackPosition(logId, end.place) };
}
