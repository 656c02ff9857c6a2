import type { UserId } from '../../../../events/ids.ts';
import { plainArray, type Queryable } from '../../../../projections/postgres/database.ts';
import type { ViewerReactions } from '../../../model/rows/viewer-state.ts';
import { live } from '../../../model/sql/live-schema.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import { checkpointColumn, type AsOf } from './queries.ts';

/** How many reactions of each kind are read per viewer. New likes can double that number before the row is read again. */
export const recentReactionsMax = 100;

/** A reaction is newer than its post, so the set is complete for posts from the position `since` onward. */
interface Reacted {
  readonly posts: ReadonlySet<PostId>;
  readonly since: number;
}

export type RecentReactions = Readonly<Record<keyof ViewerReactions, Reacted>> & AsOf;

/** `place` is the post's position. Undefined if the post is older than the cached reactions. */
export function hasReaction({ posts, since }: Reacted, id: PostId, place: number): boolean | undefined {
  return posts.has(id) || (place >= since ? false : undefined);
}

export function reactionsTo(recent: RecentReactions, id: PostId, place: number): ViewerReactions | undefined {
  const liked = hasReaction(recent.liked, id, place);
  const reposted = hasReaction(recent.reposted, id, place);
  const bookmarked = hasReaction(recent.bookmarked, id, place);
  return liked === undefined || reposted === undefined || bookmarked === undefined ? undefined : { liked, reposted, bookmarked };
}

/** Undefined if the row would become too large. */
export function withLike(recent: RecentReactions, id: PostId, isLiked: boolean): RecentReactions | undefined {
  const posts = new Set(recent.liked.posts);
  if (isLiked) posts.add(id);
  else posts.delete(id);
  return posts.size > 2 * recentReactionsMax ? undefined : { ...recent, liked: { posts, since: recent.liked.since } };
}

/** Upper estimates for the three sets, and for an id in one of them. */
export function bytesOfReactions({ liked, reposted, bookmarked }: RecentReactions): number {
  return 400 + 100 * (liked.posts.size + reposted.posts.size + bookmarked.posts.size);
}

type Columns = Record<keyof ViewerReactions, { readonly posts: PostId[] | null; readonly since: number }> & AsOf & { id: UserId };

const newest = (table: string) => `(
  select json_build_object('posts', json_agg(post_id), 'since', case when count(*) = ${recentReactionsMax} then min(place) else 0 end)
  from (select post_id, place from ${live}.${table} where user_id = viewer.id order by place desc limit ${recentReactionsMax}) newest)`;

const none: Reacted = { posts: new Set(), since: 0 };
const toReacted = ({ posts, since }: Columns['liked']): Reacted => (posts ? { posts: new Set(posts), since } : none);

export async function readRecentReactions(db: Queryable, ids: readonly UserId[]): Promise<Map<UserId, RecentReactions>> {
  const found = await db.query<Columns>({
    name: 'known-marks',
    text: `select id, ${newest('likes')} as liked, ${newest('reposts')} as reposted, ${newest('bookmarks')} as bookmarked, ${checkpointColumn}
      from unnest($1::uuid[]) as viewer (id)`,
    values: [plainArray(ids)],
  });
  return new Map(
    found.map(({ id, liked, reposted, bookmarked, upTo }) => [
      id,
      { liked: toReacted(liked), reposted: toReacted(reposted), bookmarked: toReacted(bookmarked), upTo },
    ]),
  );
}
