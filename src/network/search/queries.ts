import type { LogId, UserId } from '../../events/ids.ts';
import { entitiesOf } from '../../words/entities.ts';
import { readPage } from '../../projections/pages.ts';
import type { List, Page, PageRange } from '../../projections/pages.ts';
import { positionOrNull } from '../../events/position.ts';
import { textArray } from '../../projections/postgres/array-literals.ts';
import type { Session } from '../../projections/postgres/database.ts';
import type { PostRow } from '../rows.ts';
import { authorWord } from './tables.ts';
import { hiddenFrom, showsNobodyHidden } from '../blocks/hidden.ts';
import { entryRows } from '../rows.ts';
import { live } from '../live-schema.ts';
import type { Position } from '../../events/position.ts';
import { isLimited } from '../moderation/limited.ts';

/** What is best among all that was found, the best first. */
export interface Best<Row> {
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

const has = 'words @> $4::text[]';

/** Who is limited is found by nobody else. */
const shows = `${showsNobodyHidden('$3::uuid')} and (not ${isLimited('posts.author_id')} or posts.author_id = $3::uuid)`;

/** The first word names the author. So what an account that is away or hidden has written is left out without looking at each post. */
const byAuthorsWhoShow = `words[1] not in (
  select '@' || id from hidden union all select '@' || user_id from ${live}.absences where state <> 'gone'
  union all select '@' || user_id from ${live}.limitations where user_id is distinct from $3::uuid)`;

/**
 * `$4`: the words. A word that most posts have is found among the newest posts, one after the other, and only a rare one by the index, which gives all
 * posts at once.
 */
const foundPosts: List = {
  name: 'found-posts',
  schema: live,
  with: `${hiddenFrom('$3::uuid')},`,
  entries: (condition) => `
    select place, id as post_id, null::uuid as reposted_by from ${live}.posts
    where (select ${has} from ${live}.post_words where post_id = posts.id) and ${shows} and ${condition}`,
  page: ({ condition, limit }) => `
    with newest as materialized (
      select place, id as post_id, null::uuid as reposted_by
      from (select * from ${live}.posts where place < $1 and place > $2 order by place desc limit ${limit * newestPerEntry}) posts
      where (select ${has} from ${live}.post_words where post_id = posts.id) and ${shows}
      order by place desc limit ${limit})
    select * from newest where (select count(*) from newest) = ${limit}
    union all (
      select * from (
        select place, post_id, null::uuid as reposted_by from ${live}.post_words
        where (select count(*) from newest) < ${limit} and ${has} and ${byAuthorsWhoShow} and place < $1 and place > $2
        order by place desc offset 0
      ) found
      where exists (select from ${live}.posts where posts.id = found.post_id and ${shows}) and ${condition})`,
};

/** Public posts with all the words, by all the authors. */
export function searchPosts(
  session: Session,
  logId: LogId,
  viewer: UserId | null,
  { words, authors }: { readonly words: readonly string[]; readonly authors: readonly (UserId | null)[] },
  range: PageRange,
): Promise<Page<PostRow>> {
  const all = [...words, ...authors.map(authorWord)];
  // Every post has all of no words. No post has an empty one.
  return readPage(session, logId, foundPosts, entryRows, range, [viewer, textArray(all.length === 0 ? [''] : all)]);
}

const begins = 'tag >= $1 and tag < $2';

/**
 * Those that begin with `prefix`, the most used first. All are counted in the index, and then those of people who are away or limited taken off. How a tag is written
 * says the newest post that has it.
 */
export async function searchHashtags(session: Session, logId: LogId, prefix: string | null): Promise<Best<HashtagRow>> {
  const found = await session.query<{ read_at: string | null; tag: string | null; post_count: string; newest: string | null }>({
    name: 'found-hashtags',
    text: `
      with of_away as materialized (
        select tag, count(*) as post_count from ${live}.hashtags where ${begins} and post_id in (
          select id from ${live}.posts where author_id in (
            select user_id from ${live}.absences where state <> 'gone' union all select user_id from ${live}.limitations))
        group by tag)
      ${readAt} left join (
        select tag, all_posts.post_count - coalesce(of_away.post_count, 0) as post_count, (
          select text from ${live}.posts where id = (
            select post_id from ${live}.hashtags where hashtags.tag = all_posts.tag order by place desc limit 1)) as newest
        from (select tag, count(*) as post_count from ${live}.hashtags where ${begins} group by tag) all_posts left join of_away using (tag)
        where all_posts.post_count > coalesce(of_away.post_count, 0) order by post_count desc, tag limit ${bestMax}
      ) rows on true order by post_count desc, tag`,
    // Nothing that begins with the prefix comes after this.
    values: [prefix, prefix && `${prefix}\u{10FFFF}`],
  });
  return bestOf(logId, found, ({ tag: key, post_count, newest }) => {
    if (key === null) return [];
    const written = entitiesOf(newest ?? '').hashtags.find((hashtag) => hashtag.key === key);
    return [{ tag: written?.name ?? key, postCount: Number(post_count) }];
  });
}

/** A row also where nothing is found. */
export const readAt = `select always.read_at, rows.* from (
  select (select place from starling.checkpoints where projection = '${live}') as read_at) always`;

export function bestOf<Found extends { readonly read_at: string | null }, Row>(
  logId: LogId,
  found: readonly Found[],
  rowsOf: (columns: Found) => readonly Row[],
): Best<Row> {
  return { rows: found.flatMap(rowsOf), position: positionOrNull(logId, found[0]?.read_at ?? null) };
}
