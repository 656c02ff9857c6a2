import { createClient } from '@redis/client';
import { v7 as newId } from 'uuid';
import type { Network, Peer, Post } from './peer.ts';
import { startRedisServer } from './redis-server.ts';

/** The maximum length of a home timeline. */
export const homeMax = 800;
const loadBatchSize = 500;

const keys = {
  user: (id: string) => `user:${id}`,
  post: (id: string) => `post:${id}`,
  followers: (id: string) => `followers:${id}`,
  home: (id: string) => `home:${id}`,
  session: (token: string) => `session:${token}`,
};

/** Fan-out on write: users and posts are hashes, and each home timeline is a list of post ids. */
export async function startRedisFanOut(directory: string): Promise<Peer> {
  const server = await startRedisServer(directory);
  const redis = createClient({ socket: { path: server.socket, tls: false } });
  await redis.connect();

  return {
    async load({ users, follows, posts, sessions }: Network) {
      // A home timeline includes the user's own posts.
      const followers = new Map(users.map(({ id }) => [id, [id]]));
      for (const { follower, followee } of follows) followers.get(followee)!.push(follower);
      const homes = new Map<string, string[]>(users.map(({ id }) => [id, []]));
      for (const { id, author } of posts.toReversed())
        for (const follower of followers.get(author)!) {
          const home = homes.get(follower)!;
          if (home.length < homeMax) home.push(id);
        }
      // An fsync for each key would make loading take minutes.
      await redis.configSet('appendfsync', 'everysec');
      await inBatches(users, ({ id, handle, name }) => [
        redis.hSet(keys.user(id), { handle, name }),
        redis.sAdd(keys.followers(id), followers.get(id)!),
        ...(homes.get(id)!.length > 0 ? [redis.rPush(keys.home(id), homes.get(id)!)] : []),
      ]);
      await inBatches(posts, ({ id, ...post }) => [redis.hSet(keys.post(id), post)]);
      await inBatches(sessions, ({ token, user }) => [redis.set(keys.session(token), user)]);
      await redis.configSet('appendfsync', 'always');
    },

    async findSession(token) {
      return (await redis.get(keys.session(token))) ?? undefined;
    },

    async homeTimeline(viewer, count): Promise<readonly Post[]> {
      // The client pipelines commands issued in the same tick.
      const ids = await redis.lRange(keys.home(viewer), 0, count - 1);
      const posts = await Promise.all(ids.map((id) => redis.hmGet(keys.post(id), ['author', 'text', 'createdAt'])));
      const authorIds = [...new Set(posts.map(([author]) => author!))];
      const names = await Promise.all(authorIds.map((id) => redis.hmGet(keys.user(id), ['handle', 'name'])));
      const authors = new Map(authorIds.map((id, index) => [id, { id, handle: names[index]![0]!, name: names[index]![1]! }]));
      return posts.map(([author, text, createdAt], index) => ({
        id: ids[index]!,
        text: text!,
        createdAt: new Date(Number(createdAt)),
        author: authors.get(author!)!,
      }));
    },

    async createPost(author, text) {
      const id = newId();
      const followers = await redis.sMembers(keys.followers(author));
      const writes = redis.multi().hSet(keys.post(id), { author, text, createdAt: Date.now() });
      for (const follower of followers) writes.lPush(keys.home(follower), id).lTrim(keys.home(follower), 0, homeMax - 1);
      await writes.exec();
      return id;
    },

    async close() {
      redis.destroy();
      await server.stop();
    },
  };
}

export async function inBatches<Item>(items: readonly Item[], write: (item: Item) => readonly Promise<unknown>[]): Promise<void> {
  for (let from = 0; from < items.length; from += loadBatchSize)
    await Promise.all(items.slice(from, from + loadBatchSize).flatMap((item) => write(item)));
}
