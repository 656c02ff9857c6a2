import { fanOut, type SiteData, type SitePost } from '../../traffic/site-data.ts';
import type { Network } from '../peer.ts';
import { homeMax } from '../redis-fan-out.ts';

/** Posts and users are JSON strings, so that one MGET reads those of a page. A script would update a post's counts. */
export interface StoredPost extends Omit<SitePost, 'path' | 'number'> {
  readonly path: string;
  readonly replies: number;
  readonly reposts: number;
  readonly likes: number;
}

/** Returns the commands that fill an empty server. Lists are newest first. */
export function* loadCommands(data: SiteData & Pick<Network, 'sessions'>): Generator<string[]> {
  const replies = Map.groupBy(data.posts, ({ parentId }) => parentId);
  const [reposts, likes] = [Map.groupBy(data.reposts, ({ post }) => post), Map.groupBy(data.likes, ({ post }) => post)];
  for (const { number, path, ...post } of data.posts) {
    const stored: StoredPost = {
      ...post,
      path: path.join('/'),
      replies: replies.get(post.id)?.length ?? 0,
      reposts: reposts.get(number)?.length ?? 0,
      likes: likes.get(number)?.length ?? 0,
    };
    yield ['SET', `post:${number}`, JSON.stringify(stored)];
    if (post.parentId !== null) yield ['ZADD', `thread:${path[0]!}`, '0', stored.path];
  }
  for (const { id, ...user } of data.users) yield ['SET', `user:${id}`, JSON.stringify(user)];
  for (const { token, user } of data.sessions) yield ['SET', `session:${token}`, user];
  for (const [user, all] of Map.groupBy(data.follows, ({ follower }) => follower))
    yield ['SADD', `following:${user}`, ...all.map(({ followee }) => followee)];
  for (const kind of ['likes', 'reposts'] as const)
    for (const [user, all] of Map.groupBy(data[kind], (each) => each.user))
      yield ['SADD', `${kind}:${user}`, ...all.map(({ post }) => post)];
  for (const [user, all] of Map.groupBy(data.notifications, ({ recipient }) => recipient))
    yield ['LPUSH', `notifications:${user}`, ...all.map((each) => JSON.stringify({ ...each, recipient: undefined }))];
  for (const [user, home] of fanOut(data, homeMax)) {
    const entries = home.map(({ number, post, repostedBy }) => (repostedBy ? `${number} ${post.number} ${repostedBy}` : number));
    if (entries.length > 0) yield ['RPUSH', `home:${user}`, ...entries];
  }
}
