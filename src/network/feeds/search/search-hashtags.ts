import type { LogId } from '../../../events/ids.ts';
import { plainArray, textArray } from '../../../projections/postgres/database.ts';
import type { Session, Statement } from '../../../projections/postgres/database.ts';
import { entitiesOf } from '../../../text/entities.ts';
import { isInactive, isLimited } from '../../visibility/accounts-sql.ts';
import { live } from '../../model/live-schema.ts';
import { bestMax, bestOf, readAt } from './queries.ts';
import type { RankedResults, HashtagRow } from './queries.ts';

export interface CountedTag {
  readonly tag: string;
  readonly post_count: string;
}

/** Where the hashtags that fit were used no more often, all of them are counted. */
const countedMax = 20_000;

const begins = 'tag >= $1 and tag < $2';

/** Those that begin with `prefix`, the most used first. */
export async function searchHashtags(
  session: Session,
  logId: LogId,
  prefix: string | null,
  popular: { hashtags(prefix: string): Promise<readonly CountedTag[]> },
): Promise<RankedResults<HashtagRow>> {
  // Nothing that begins with the prefix comes after the second.
  const bounds = [prefix, prefix && `${prefix}\u{10FFFF}`];
  const beyond = await session.query({
    name: 'many-hashtags',
    text: `select from ${live}.hashtags where ${begins} order by tag offset ${countedMax} limit 1`,
    values: bounds,
  });
  const found = await session.query<{ read_at: string | null; tag: string | null; post_count: string; newest: string | null }>(
    beyond.length === 0
      ? { name: 'found-hashtags', text: bestAmong(countedTags(begins)), values: bounds }
      : amongPopular(bounds, (await popular.hashtags(prefix!)).slice(0, bestMax)),
  );
  return bestOf(logId, found, ({ tag: key, post_count, newest }) => {
    if (key === null || newest === null) return [];
    const written = entitiesOf(newest).hashtags.find((hashtag) => hashtag.key === key);
    return [{ tag: written?.name ?? key, postCount: Number(post_count) }];
  });
}

/** SQL of `CountedTag`s. All uses are counted in the index, and then those of people who are away or limited taken off. */
export const countedTags = (condition: string): string => `
  with of_away as materialized (
    select tag, count(*) as post_count from ${live}.hashtags join unnest(array(
      select id from (select user_id from ${live}.absences where state <> 'gone' union select user_id from ${live}.limitations) away,
        lateral (select id from ${live}.posts where author_id = away.user_id offset 0) theirs
    )) hidden (post_id) using (post_id) where ${condition} group by tag)
  select tag, all_posts.post_count - coalesce(of_away.post_count, 0) as post_count
  from (select tag, count(*) as post_count from ${live}.hashtags where ${condition} group by tag) all_posts left join of_away using (tag)
  where all_posts.post_count > coalesce(of_away.post_count, 0)`;

/** The newest post that shows says how a tag is written, and that it is still in use. */
const bestAmong = (counted: string) => `
  ${readAt} left join (
    select best.*, (
      select text from ${live}.hashtags, lateral (
        select text from ${live}.posts where id = post_id and not ${isInactive('posts.author_id')} and not ${isLimited('posts.author_id')} offset 0) shown
      where hashtags.tag = best.tag order by place desc limit 1) as newest
    from (${counted} order by post_count desc, tag limit ${bestMax}) best
  ) rows on true order by post_count desc, tag`;

/** Others fill the list, from the beginning of the alphabet: the very word that was typed is the first. */
function amongPopular(bounds: readonly (string | null)[], kept: readonly CountedTag[]): Statement {
  const others = `array(
    with recursive next (name) as (
      select min(tag) from ${live}.hashtags where ${begins}
      union all select (select min(tag) from ${live}.hashtags where tag > name and tag < $2) from next where name is not null)
    select name from next where name <> all($3::text[]) limit ${bestMax} - cardinality($3::text[]))`;
  return {
    name: 'found-popular-hashtags',
    text: bestAmong(`(${countedTags(`tag = any(${others})`)}) union all select * from unnest($3::text[], $4::bigint[])`),
    values: [...bounds, textArray(kept.map(({ tag }) => tag)), plainArray(kept.map(({ post_count }) => post_count))],
  };
}
