import { Client, type ClientConfig } from 'pg';
import { live } from '../../src/network/model/sql/live-schema.ts';
import type { UserSession } from '../testbed.ts';

/** A conventional implementation of home timelines, for comparison. Each peer is served by `gateway.ts`. */
export interface Peer {
  /** Loads the data into the empty store. */
  load(network: Network): Promise<void>;
  /** Returns the user id. */
  findSession(token: string): Promise<string | undefined>;
  /** Returns the posts of the viewer and their followees, newest first. */
  homeTimeline(viewer: string, count: number): Promise<readonly Post[]>;
  /** Resolves with the id when the post is on disk. A peer may ignore the idempotency key. */
  createPost(author: string, text: string, idempotencyKey?: string): Promise<string>;
  close(): Promise<void>;
}

export interface Post {
  readonly id: string;
  readonly text: string;
  readonly createdAt: Date;
  readonly author: User;
}

export interface User {
  readonly id: string;
  readonly handle: string;
  readonly name: string;
}

/** Oldest first. */
export interface Network {
  readonly users: readonly User[];
  readonly follows: readonly { readonly follower: string; readonly followee: string }[];
  /** `createdAt`: milliseconds since the epoch. */
  readonly posts: readonly { readonly id: string; readonly author: string; readonly text: string; readonly createdAt: number }[];
  /** Tokens by user. */
  readonly sessions: readonly { readonly token: string; readonly user: string }[];
}

/** Reads Starling's tables, so that all systems serve the same data. */
export async function readNetwork(connection: ClientConfig, sessions: readonly UserSession[]): Promise<Network> {
  const client = new Client(connection);
  await client.connect();
  try {
    const rows = async <Row extends object>(text: string) => (await client.query<Row>(text)).rows;
    const users = await rows<User>(`select id, handle, name from ${live}.users order by place`);
    const idOf = new Map(users.map(({ id, handle }) => [handle, id]));
    return {
      users,
      follows: await rows(`select follower, followee from ${live}.follows order by place`),
      posts: await rows(`select id, author_id as author, text, created_at::float8 as "createdAt" from ${live}.posts order by place`),
      sessions: sessions.map(({ handle, token }) => ({ token, user: idOf.get(handle)! })),
    };
  } finally {
    await client.end();
  }
}
