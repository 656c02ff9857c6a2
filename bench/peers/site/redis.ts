import { createClient } from '@redis/client';
import type { SiteNotification } from '../../traffic/site-data.ts';
import type { User } from '../peer.ts';
import { inBatches } from '../redis-fan-out.ts';
import { startRedisServer } from '../redis-server.ts';
import { loadCommands, type StoredPost } from './redis-data.ts';
import { actorsMax, ancestorsOf, groupedKinds, groupedRowsMax, groupPeriodMs, numberOf, type PostRow, type SitePeer } from './site-peer.ts';

/** Serves the website's pages from fanned-out lists. A page takes a few round trips, because the client pipelines the commands of one tick. */
export async function startSiteRedis(directory: string): Promise<SitePeer> {
  const server = await startRedisServer(directory);
  const redis = createClient({ socket: { path: server.socket, tls: false } });
  await redis.connect();

  const getAll = async <Value>(kind: string, ids: readonly string[]): Promise<Value[]> =>
    ids.length === 0 ? [] : (await redis.mGet(ids.map((id) => `${kind}:${id}`))).map((json) => JSON.parse(json!) as Value);
  const areMembers = async (key: string, members: readonly string[]) => (members.length === 0 ? [] : redis.smIsMember(key, [...members]));

  /** Reads posts, their authors and some other users, all with the viewer's state. */
  async function hydrate(viewer: string, numbers: readonly string[], otherUsers: readonly (string | undefined)[] = []) {
    const [posts, liked, reposted] = await Promise.all([
      getAll<StoredPost>('post', numbers),
      areMembers(`likes:${viewer}`, numbers),
      areMembers(`reposts:${viewer}`, numbers),
    ]);
    const named = new Set([...otherUsers, ...posts.map(({ author }) => author), ...posts.map(({ parentAuthor }) => parentAuthor)]);
    const ids = [...named].filter((id) => typeof id === 'string');
    const [profiles, followed] = await Promise.all([getAll<Omit<User, 'id'>>('user', ids), areMembers(`following:${viewer}`, ids)]);
    const users = new Map(profiles.map(({ handle, name }, at) => [ids[at], { handle, name, followed: followed[at] === 1 }]));
    const rows = posts.map((post, at): PostRow => {
      const [author, parentAuthor] = [users.get(post.author)!, users.get(post.parentAuthor ?? undefined)];
      return {
        id: post.id,
        path: post.path,
        text: post.text,
        created_at: new Date(post.createdAt),
        reply_count: post.replies,
        repost_count: post.reposts,
        like_count: post.likes,
        liked: liked[at] === 1,
        reposted: reposted[at] === 1,
        author_id: post.author,
        handle: author.handle,
        name: author.name,
        followed: author.followed,
        parent_id: post.parentId,
        parent_author_id: post.parentAuthor,
        parent_handle: parentAuthor?.handle ?? null,
        parent_name: parentAuthor?.name ?? null,
      };
    });
    return { rows, users };
  }

  return {
    load: (data) => inBatches([...loadCommands(data)], (command) => [redis.sendCommand(command)]),
    findSession: async (token) => (await redis.get(`session:${token}`)) ?? undefined,
    posts: async (viewer, numbers) => (await hydrate(viewer, numbers)).rows,

    async home(viewer, count) {
      const entries = (await redis.lRange(`home:${viewer}`, 0, count - 1)).map((entry) => entry.split(' '));
      const [numbers, reposters] = [entries.map(([entry, reposted]) => reposted ?? entry!), entries.map((entry) => entry[2])];
      const { rows, users } = await hydrate(viewer, numbers, reposters);
      return rows.map((row, at) => {
        const by = users.get(reposters[at]);
        return Object.assign(row, { entry: entries[at]![0]!, reposter_handle: by?.handle ?? null, reposter_name: by?.name ?? null });
      });
    },

    async thread(viewer, number, count) {
      const { path, replies } = (await getAll<StoredPost>('post', [number]))[0]!;
      const above = path.split('/');
      const page = { LIMIT: { offset: 0, count } };
      // '0' is the character after '/'.
      const below = replies === 0 ? [] : await redis.zRangeByLex(`thread:${above[0]!}`, `(${path}`, `(${path}0`, page);
      const numbers = [...above, ...below.map(numberOf)];
      const [{ rows }, size] = await Promise.all([hydrate(viewer, numbers), redis.zCard(`thread:${above[0]!}`)]);
      return rows.map((row, at) => Object.assign(row, { thread_reply_count: at === 0 ? size : 0 }));
    },

    async notifications(viewer, count) {
      const [list, readUpTo] = await Promise.all([
        redis.lRange(`notifications:${viewer}`, 0, groupedRowsMax - 1),
        redis.get(`read:${viewer}`),
      ]);
      const groups = Map.groupBy(
        list.map((json) => JSON.parse(json) as SiteNotification),
        ({ number, kind, post, createdAt }) =>
          groupedKinds.includes(kind) ? `${kind} ${post} ${Math.floor(createdAt / groupPeriodMs)}` : number,
      );
      const found = [...groups.values().take(count)].map((members) => ({
        ...members[0]!,
        size: members.length,
        sample: members.slice(0, actorsMax).map(({ actor }) => actor),
      }));
      const [numbers, actors] = [found.map(({ post }) => post).filter((post) => post !== null), found.flatMap(({ sample }) => sample)];
      const { rows, users } = await hydrate(viewer, numbers, actors);
      const parentNumbers = rows.filter((row) => row.parent_id !== null).map(({ path }) => ancestorsOf(path)[0]!);
      const parents = await getAll<StoredPost>('post', parentNumbers);
      return found.map(({ number, kind, post, createdAt, size, sample }) => {
        const row = post === null ? undefined : rows.shift();
        return Object.assign(row ?? { id: null }, {
          entry: number,
          kind,
          notified_at: new Date(createdAt),
          is_new: number > (readUpTo ?? ''),
          member_count: size,
          actors: sample.map((id) => [id, users.get(id)!.handle, users.get(id)!.name, users.get(id)!.followed] as const),
          parent_text: row?.parent_id ? parents.shift()!.text : null,
        });
      });
    },

    async close() {
      redis.destroy();
      await server.stop();
    },
  };
}
