import { NumericIds } from '../../src/events/numeric-ids.ts';
import { live } from '../../src/network/model/sql/live-schema.ts';
import type { Node } from '../../src/node/node.ts';
import type { Network } from '../peers/peer.ts';

/**
 * Everything that the website's pages show, oldest first. A `number` is the 18-digit id in a post's URL. Numbers rise with time, across
 * posts, reposts and notifications.
 */
export interface SiteData extends Pick<Network, 'users' | 'follows'> {
  readonly posts: readonly SitePost[];
  readonly likes: readonly Reaction[];
  readonly reposts: readonly Reaction[];
  readonly notifications: readonly SiteNotification[];
}

export type SitePost = Network['posts'][number] & {
  readonly number: string;
  readonly parentId: string | null;
  readonly parentAuthor: string | null;
  /** The numbers from the thread's first post down to this one. */
  readonly path: readonly string[];
};

interface Reaction {
  readonly number: string;
  readonly user: string;
  /** The post's number. */
  readonly post: string;
  readonly createdAt: number;
}

export interface SiteNotification {
  readonly number: string;
  readonly recipient: string;
  readonly kind: string;
  readonly actor: string;
  readonly post: string | null;
  readonly createdAt: number;
}

/** Reads the facts from Starling's tables. The peers derive their counts, timelines and threads from these themselves. */
export async function readSiteData({ readSide, log }: Node): Promise<SiteData> {
  const rows = <Row extends object>(text: string) => readSide!.database.query<Row>({ text });
  const first = new NumericIds(log.id, []).formatPlace('0');
  const number = `place + ${first} as number`;
  const post = (id: string) => `(select place + ${first} from ${live}.posts where id = ${id}) as post`;
  const reactions = (table: string) =>
    rows<Reaction>(
      `select ${number}, user_id as user, ${post('post_id')}, reacted_at::float8 as "createdAt" from ${live}.${table} order by place`,
    );
  const posts = new Map<string | null, SitePost>();
  for (const row of await rows<Omit<SitePost, 'path'>>(`select id, ${number}, author_id as author, text, created_at::float8 as "createdAt",
      in_reply_to as "parentId", parent_author_id as "parentAuthor" from ${live}.posts order by place`))
    posts.set(row.id, { ...row, path: [...(posts.get(row.parentId)?.path ?? []), row.number] });
  return {
    users: await rows(`select id, handle, name from ${live}.users order by handle`),
    follows: await rows(`select follower, followee from ${live}.follows order by place`),
    posts: [...posts.values()],
    likes: await reactions('likes'),
    reposts: await reactions('reposts'),
    notifications: await rows(`
      select ${number}, recipient, kind, actor, ${post('about')}, notified_at::float8 as "createdAt" from ${live}.notifications
      union all select place + ${first}, recipient, 'MENTION', author_id, place + ${first}, created_at from ${live}.posts
        join (select post_id, id as recipient from ${live}.mentions join ${live}.users using (user_key) where not silent) named on post_id = id
        where recipient <> author_id and recipient is distinct from parent_author_id
      order by number`),
  };
}

export interface HomeEntry {
  readonly number: string;
  readonly post: SitePost;
  readonly repostedBy: string | null;
}

/** Returns up to `entriesMax` of each user's home timeline, newest first. */
export function fanOut({ users, follows, posts, reposts }: SiteData, entriesMax: number): ReadonlyMap<string, readonly HomeEntry[]> {
  const all = [...follows, ...users.map(({ id }) => ({ follower: id, followee: id }))];
  const readers = new Map(
    [...Map.groupBy(all, ({ followee }) => followee)].map(([id, of]) => [id, new Set(of.map((each) => each.follower))]),
  );
  const isShown = ({ author, parentAuthor }: SitePost, viewer: string) =>
    readers.get(author)!.has(viewer) && (parentAuthor === null || author === viewer || readers.get(parentAuthor)!.has(viewer));
  const byNumber = new Map(posts.map((post) => [post.number, post]));
  const entries: HomeEntry[] = [
    ...posts.map((post) => ({ number: post.number, post, repostedBy: null })),
    ...reposts.map(({ number, post, user }) => ({ number, post: byNumber.get(post)!, repostedBy: user })),
  ];
  const homes = new Map<string, HomeEntry[]>(users.map(({ id }) => [id, []]));
  for (const entry of entries.toSorted((a, b) => (a.number < b.number ? 1 : -1)))
    for (const viewer of readers.get(entry.repostedBy ?? entry.post.author)!) {
      const home = homes.get(viewer)!;
      // A timeline omits the repost of a post that it has shown within a day, and none of the data is older.
      if (home.length < entriesMax && isShown(entry.post, viewer) === (entry.repostedBy === null)) home.push(entry);
    }
  return homes;
}
