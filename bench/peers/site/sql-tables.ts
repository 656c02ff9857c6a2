import type { Pool } from 'pg';
import type { SiteData } from '../../traffic/site-data.ts';

// Counts are columns, and a thread is a range of materialized paths. As in Starling, the new tables have no foreign keys.
const tables = `
  create sequence numbers;
  alter table users add follower_count int not null default 0, add following_count int not null default 0,
    add read_up_to bigint not null default 0;
  alter table posts add number bigint, add path text collate "C", add parent_id uuid, add parent_author_id uuid,
    add reply_count int not null default 0, add repost_count int not null default 0, add like_count int not null default 0,
    add thread_reply_count int not null default 0, set (fillfactor = 90);
  create table likes (user_id uuid, post bigint, created_at timestamptz not null default now(), primary key (user_id, post));
  create table reposts (user_id uuid, post bigint, created_at timestamptz not null, number bigint not null, primary key (user_id, post));
  create table notifications (
    recipient uuid,
    kind text not null,
    actor uuid not null,
    post bigint,
    number bigint default nextval('numbers'),
    created_at timestamptz not null default now(),
    primary key (recipient, number)
  )`;

const indexes = `
  drop index posts_author_id_id_idx;
  create unique index on posts (number);
  create index on posts (author_id, number) include (parent_author_id);
  create index on posts (path) where parent_id is not null;
  create index on likes (post);
  create index on reposts (user_id, number) include (post, created_at)`;

const setCount = (table: string, column: string, key: string, counted: string) =>
  `update ${table} set ${column} = count from (select key, count(*) from (select ${counted}) keys (key) group by 1) counts where ${key} = key`;

const counts = [
  setCount('posts', 'reply_count', 'id', 'parent_id from posts'),
  setCount('posts', 'thread_reply_count', 'number', `split_part(path, '/', 1)::bigint from posts where parent_id is not null`),
  setCount('posts', 'repost_count', 'number', 'post from reposts'),
  setCount('posts', 'like_count', 'number', 'post from likes'),
  setCount('users', 'follower_count', 'id', 'followee from follows where follower <> followee'),
  setCount('users', 'following_count', 'id', 'follower from follows where follower <> followee'),
];

const given = `jsonb_to_recordset($1) as given (id uuid, number bigint, path text[], "parentId" uuid, "parentAuthor" uuid, "user" uuid,
  post bigint, recipient uuid, kind text, actor uuid, "createdAt" float8)`;
const time = 'to_timestamp("createdAt" / 1000)';

/** Adds replies, reactions and notifications to the loaded tables of `full-sql.ts`. */
export async function addSiteTables(pool: Pool, { posts, likes, reposts, notifications }: SiteData): Promise<void> {
  const load = (rows: readonly object[], text: string) => pool.query(text, [JSON.stringify(rows)]);
  await pool.query(tables);
  await load(
    posts,
    `update posts set number = given.number, path = array_to_string(given.path, '/'), parent_id = "parentId", parent_author_id = "parentAuthor"
      from ${given} where posts.id = given.id`,
  );
  await load(likes, `insert into likes select "user", post, ${time} from ${given}`);
  await load(reposts, `insert into reposts select "user", post, ${time}, number from ${given}`);
  await load(notifications, `insert into notifications select recipient, kind, actor, post, number, ${time} from ${given}`);
  await pool.query(`select setval('numbers', max(number))
    from (select number from posts union all select number from reposts union all select number from notifications) used`);
  // The full vacuum removes the row versions that loading left behind.
  for (const text of [indexes, ...counts, 'vacuum full', 'vacuum (analyze)']) await pool.query(text);
}
