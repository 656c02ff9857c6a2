import { users } from '../src/network/identity/accounts/table.ts';
import { follows } from '../src/network/graph/follows/table.ts';
import { likes } from '../src/network/content/reactions/tables.ts';
import { notifications } from '../src/network/feeds/notifications/table.ts';
import { live } from '../src/network/model/sql/live-schema.ts';
import { hashtags, posts } from '../src/network/content/posts/tables.ts';
import { searchSchema } from '../src/network/feeds/search/projection.ts';
import { postWords, userWords } from '../src/network/feeds/search/tables.ts';
import { inSchema } from '../src/projections/tables/table-sql.ts';
import { toTableSql, type Table } from '../src/projections/tables/table.ts';

// Seeds the read models directly with SQL. There is no event log, so commands, imports and replays cannot be measured
// on this data.

export interface SeedSize {
  readonly people: number;
  readonly posts: number;
  /** This many users (`reader1` and so on) each follow `followed` others. The rest follow 7 on average. */
  readonly readers: number;
  readonly followed: number;
}

/** In a real log, follows and other events occur between posts. */
const commitsPerPost = 9;

/** Likes are placed after all other seeded rows, and before this commit. */
export const firstFreeCommit = 2 ** 31;

/** Statements for one connection, which fill the tables for timelines and search. */
export function seedWithSearch(size: SeedSize): string[] {
  return seedStatements(size, [
    fill(userWords, `select id, n, array[handle], '{}', array[given, family], '{}', '{}' from people`),
    inSchema(fill(postWords, `select id, place, ('@' || author) || words, '{}', '{}', ${dateTerms}, 0 from written`), searchSchema),
    `vacuum (analyze) schema.${userWords.name}, ${searchSchema}.${postWords.name}`,
  ]);
}

/** Statements for one connection, which fill the tables that posts, likes and follows write to. */
export function seedWithReactions(size: SeedSize): string[] {
  return seedStatements(size, [
    fill(likes, likeRows(size)),
    fill(notifications, notificationRows),
    `vacuum (analyze) schema.${likes.name}, schema.${notifications.name}`,
  ]);
}

/** Names, words, followers and authors follow power laws. */
function seedStatements(size: SeedSize, more: readonly string[]): string[] {
  return [
    `set work_mem = '256MB'; set maintenance_work_mem = '512MB'; set temp_buffers = '512MB'; select setseed(0.5)`,
    createUsersSql(size),
    createPostsSql(size),
    fill(follows, followRows(size)),
    fill(users, userRows),
    fill(posts, postRows),
    fill(hashtags, `select words[1], id, place, false, false from written where tagged`),
    ...[follows, users, posts, hashtags].map(({ name }) => `vacuum (analyze) schema.${name}`),
    ...more,
    'drop table people, written; checkpoint',
  ].map((sql) => inSchema(sql, live));
}

/** Indexes come last, and a table that was emptied in the same transaction needs no WAL. */
function fill(table: Table, rows: string): string {
  const { name, indexes, key } = toTableSql(table);
  return [
    `truncate schema.${name}`,
    `alter table schema.${name} drop constraint ${name}_pkey`,
    ...Object.keys({ ...table.indexes, ...table.uniqueIndexes }).map((index) => `drop index schema.${index}`),
    `insert into schema.${name} ${rows}`,
    ...indexes,
    key,
  ].join('; ');
}

/** Matches `dateTerms` in the search feature. */
const dateTerms = `string_to_array(to_char(to_timestamp(at / 1000) at time zone 'UTC', ':YYYY :YYYY-FMMM :YYYY-FMMM-FMDD'), ' ')`;

const idOf = (number: string) => `(select array_agg(id order by n) from people)[${number}]`;

/** A quarter begin with m, and a tenth with a. */
const randomName = `substr('masjlkdrtcbnehpg', 1 + floor(16 * random() ^ 2)::int, 1)
  || translate(exp(random() * 9)::int::text, '1234567890', 'aeiolnrstu') || 'n'`;

const createUsersSql = ({ people, readers, followed }: SeedSize) => `
  create temp table people as
  select n, md5(n::text)::uuid as id, given, family,
    case when n > ${people - readers} then 'reader' || ${people + 1} - n else given || n end as handle,
    least(${people - 1}, case when n > ${people - readers} then ${followed} else least(5000, 3.5 / sqrt(1 - random())) end)::int as degree
  from (select n, ${randomName} as given, ${randomName} as family from generate_series(1, ${people}) n) named`;

/** The words `w1` to `w29732` are increasingly rare. `often` is in half of all posts. So is `formerly`, but not in the newest quarter. */
const createPostsSql = ({ people, posts: count }: SeedSize) => `
  create temp table written as
  select (lpad(to_hex(at), 12, '0') || '70008' || left(md5(n::text), 15))::uuid as id, at, n % 5 = 0 as tagged,
    ${idOf(`1 + floor(${people} * random() ^ 2.5)::int`)} as author, n::bigint * ${commitsPerPost} * 1024 as place,
    array(select 'w' || exp(random() * 10.3)::int from generate_series(1, 6 + n % 14))
      || case when random() < 0.5 then array['often'] end
      || case when n <= ${count} * 0.75 and n % 3 > 0 then array['formerly'] end as words
  from generate_series(1, ${count}) n, lateral (select 1795000000000 + n * 2000::bigint as at) time`;

/** Stratified sampling makes each user's followees distinct. */
const followRows = ({ people }: SeedSize) => `
  select id, ${idOf('other + (other >= n)::int')}, n::bigint * 8192 + stratum, 1795000000000 from (
    select id, n, stratum, 1 + stratum + floor((${people - 1} - degree) * ((stratum + random()) / degree) ^ 3)::int as other
    from (select id, n, degree, generate_series(0, degree - 1) as stratum from people order by id) strata) drawn`;

/** Each post has one like. */
const likeRows = ({ people }: SeedSize) =>
  `select ${idOf(`1 + floor(${people} * random())::int`)}, id, place + ${(firstFreeCommit / 2) * 1_024}, at from written`;

const notificationRows = `
  select followee, 'FOLLOW', follower, follower, place, followed_at, false, false from schema.follows
  union all select author, 'LIKE', user_id, post_id, likes.place, at, false, false from schema.likes join written on written.id = post_id`;

const userRows = `
  (id, place, created_at, post_count, follower_count, following_count, user_key, handle, keeps_address, name, bio, bot, password_hash, sessions_from)
  select id, n, 1794000000000, coalesce(posted.count, 0), coalesce(followers.count, 0), degree, handle, handle, false,
    initcap(given || ' ' || family), '', false, repeat('x', 97), 0
  from people left join (select followee as id, count(*) from schema.follows group by 1) followers using (id)
    left join (select author as id, count(*) from written group by 1) posted using (id)`;

const postRows = `
  (id, author_id, place, created_at, text, sensitive, unlisted, closed, history, parent_unavailable, in_channel, in_open_channel, reply_count, thread_reply_count, repost_count, like_count, quote_count)
  select id, author, place, at, case when tagged then '#' else '' end || array_to_string(words, ' '),
    false, false, false, false, false, false, false, 0, 0, 0, 0, 0 from written`;
