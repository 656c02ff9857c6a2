import { Pool } from 'pg';
import { v7 as newId } from 'uuid';
import { startPostgres } from '../postgres.ts';
import type { Network, Peer, Post } from './peer.ts';

const tables = `
  create table users (id uuid primary key, handle text not null unique, name text not null);
  create table sessions (token text primary key, user_id uuid not null references users);
  create table follows (follower uuid references users, followee uuid references users, primary key (follower, followee));
  create index on follows (followee);
  create table posts (
    id uuid primary key,
    author_id uuid not null references users,
    text text not null,
    created_at timestamptz not null default now()
  );
  create index on posts (author_id, id);
`;

interface Row {
  readonly id: string;
  readonly text: string;
  readonly created_at: Date;
  readonly author_id: string;
  readonly handle: string;
  readonly name: string;
}

/** Uses four tables and builds the home timeline with a join. */
export async function startPlainSql(directory: string): Promise<Peer & { readonly pool: Pool }> {
  const server = await startPostgres(directory);
  const pool = new Pool({ ...server.connection, max: 10 });
  // At shutdown, the server stops before the last idle connections close.
  pool.on('error', () => {});
  await pool.query(tables);

  return {
    pool,

    async load({ users, follows, posts, sessions }: Network) {
      const insert = (table: string, types: readonly string[], ...columns: unknown[][]) =>
        pool.query(
          `insert into ${table} select * from unnest(${types.map((type, index) => `$${index + 1}::${type}[]`).join(', ')})`,
          columns,
        );
      await insert(
        'users',
        ['uuid', 'text', 'text'],
        users.map(({ id }) => id),
        users.map(({ handle }) => handle),
        users.map(({ name }) => name),
      );
      // Users also follow themselves, so that one join yields the whole home timeline.
      const all = [...follows, ...users.map(({ id }) => ({ follower: id, followee: id }))];
      await insert(
        'follows',
        ['uuid', 'uuid'],
        all.map(({ follower }) => follower),
        all.map(({ followee }) => followee),
      );
      await insert(
        'posts',
        ['uuid', 'uuid', 'text', 'timestamptz'],
        posts.map(({ id }) => id),
        posts.map(({ author }) => author),
        posts.map(({ text }) => text),
        posts.map(({ createdAt }) => new Date(createdAt)),
      );
      await insert(
        'sessions',
        ['text', 'uuid'],
        sessions.map(({ token }) => token),
        sessions.map(({ user }) => user),
      );
      await pool.query('vacuum (analyze)');
    },

    async findSession(token) {
      const { rows } = await pool.query<{ user_id: string }>({
        name: 'session',
        text: 'select user_id from sessions where token = $1',
        values: [token],
      });
      return rows[0]?.user_id;
    },

    async homeTimeline(viewer, count): Promise<readonly Post[]> {
      const { rows } = await pool.query<Row>({
        name: 'home',
        // Without `lateral`, PostgreSQL reads thousands of posts for a page, and takes twenty times as long.
        text: `select post.id, text, created_at, author_id, handle, name
          from follows
          cross join lateral (select * from posts where author_id = followee order by id desc limit $2) as post
          join users on users.id = author_id
          where follower = $1 order by post.id desc limit $2`,
        values: [viewer, count],
      });
      return rows.map((row) => ({
        id: row.id,
        text: row.text,
        createdAt: row.created_at,
        author: { id: row.author_id, handle: row.handle, name: row.name },
      }));
    },

    async createPost(author, text) {
      const id = newId();
      await pool.query({ name: 'post', text: 'insert into posts (id, author_id, text) values ($1, $2, $3)', values: [id, author, text] });
      return id;
    },

    async close() {
      await pool.end();
      await server.stop();
    },
  };
}
