import type { Pool } from 'pg';
import { v7 as newId } from 'uuid';
import { extractEntities } from '../../src/text/entities.ts';
import type { Peer } from './peer.ts';
import { startPlainSql } from './plain-sql.ts';

// The new tables have no foreign keys, because Starling's have none. As in Starling, words are not stemmed, and free space in the pages of
// `users` lets a count change without writing to an index.
const features = `
  alter table users add post_count bigint not null default 0, set (fillfactor = 80);
  alter table posts add idempotency_key text not null default gen_random_uuid();
  create unique index on posts (author_id, idempotency_key);
  create index on posts using gin (to_tsvector('simple', text));
  create table hashtags (post_id uuid, tag text collate "C", primary key (post_id, tag));
  create index on hashtags (tag, post_id);
  create table mentions (post_id uuid, user_id uuid, primary key (post_id, user_id));
  create index on mentions (user_id, post_id);
  create table outbox (id bigint generated always as identity primary key, type text not null, payload jsonb not null);
`;

/** One prepared statement, so that a post takes one round trip and one commit. It returns no row for a repeated idempotency key. */
const insertPost = `
  with post as (
    insert into posts (id, author_id, text, idempotency_key) values ($1, $2, $3, $4)
    on conflict (author_id, idempotency_key) do nothing returning id, author_id, text, created_at
  ),
  tagged as (insert into hashtags select id, unnest($5::text[]) from post),
  mentioned as (insert into mentions select post.id, users.id from post, users where handle = any($6::text[])),
  counted as (update users set post_count = post_count + 1 from post where users.id = post.author_id)
  insert into outbox (type, payload) select 'PostCreated', to_jsonb(post) from post returning id`;

/** Plain SQL with the features of a Starling post: search, hashtags, mentions, the author's count, an idempotency key and an outbox. */
export async function startFullSql(directory: string): Promise<Peer & { readonly pool: Pool }> {
  const plain = await startPlainSql(directory);
  const { pool } = plain;
  await pool.query(features);
  // Otherwise PostgreSQL would plan the statement for every post, because the arrays vary in length.
  await pool.query('alter system set plan_cache_mode = force_generic_plan');
  await pool.query('select pg_reload_conf()');

  return {
    ...plain,
    async load(network) {
      await plain.load(network);
      const entities = network.posts.map(({ id, text }) => ({ id, ...entitiesOf(text) }));
      const rows = `jsonb_to_recordset($1) as post (id uuid, tags text[], handles text[])`;
      const values = [JSON.stringify(entities)];
      await pool.query(`insert into hashtags select id, unnest(tags) from ${rows}`, values);
      await pool.query(
        `insert into mentions select post.id, users.id from ${rows}, unnest(handles) handle join users using (handle)`,
        values,
      );
      await pool.query('update users set post_count = (select count(*) from posts where author_id = users.id)');
      await pool.query('vacuum (analyze)');
    },

    async createPost(author, text, idempotencyKey = newId()) {
      const id = newId();
      const { tags, handles } = entitiesOf(text);
      const { rowCount } = await pool.query({ name: 'post', text: insertPost, values: [id, author, text, idempotencyKey, tags, handles] });
      if (rowCount === 1) return id;
      const { rows } = await pool.query<{ id: string }>(
        'select id from posts where author_id = $1 and idempotency_key = $2 and text = $3',
        [author, idempotencyKey, text],
      );
      if (rows[0] === undefined) throw new Error('This idempotency key was used for another post.');
      return rows[0].id;
    },
  };
}

/** Uses Starling's parser, so that both find the same entities at the same cost. */
export function entitiesOf(text: string): { tags: readonly string[]; handles: readonly string[] } {
  const { hashtags, handles } = extractEntities(text);
  return { tags: hashtags.map(({ key }) => key), handles };
}
