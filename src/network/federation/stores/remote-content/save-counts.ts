import type { UserId } from '../../../../events/ids.ts';
import type { Queryable } from '../../../../projections/postgres/database.ts';
import { live } from '../../../model/sql/live-schema.ts';
import type { KnownObject } from '../objects/queries.ts';
import { documentOf, type Document } from '../../protocol/document.ts';

// Likes, reposts and followers are stored without those that this site knows, so that a member's own action changes the shown count at once.
// The other counts are stored as stated, because this site learns of more replies and posts without their number having changed.

const countMax = 2 ** 31 - 1;
const renewed = 'expires_at = excluded.expires_at';

/** The size that a collection states. */
export function readTotal(collection: unknown): number | null {
  const total = documentOf(collection)?.['totalItems'];
  return Number.isSafeInteger(total) && (total as number) >= 0 ? Math.min(total as number, countMax) : null;
}

/** `document` is the post as its own server has just served it. */
export async function savePostCounts(db: Queryable, { id }: KnownObject, document: Document): Promise<void> {
  const totals = ['likes', 'shares', 'replies'].map((name) => readTotal(document[name]));
  if (totals.every((total) => total === null)) return;
  await db.query({
    name: 'save-post-counts',
    text: `insert into starling.remote_counts as old (id, user_id, other_likes, other_reposts, replies)
      select id, author_id, $2::int - like_count, $3::int - repost_count, $4::int from ${live}.posts where id = $1
      on conflict (id) do update set other_likes = excluded.other_likes, other_reposts = excluded.other_reposts,
        replies = coalesce(excluded.replies, old.replies), ${renewed}`,
    values: [id, ...totals],
  });
}

/** GoToSocial states the number of replies only on the pages of their collection. */
export async function saveReplyCount(db: Queryable, { id, authorId }: KnownObject, page: Document): Promise<void> {
  if (readTotal(page) === null) return;
  const text = `insert into starling.remote_counts (id, user_id, replies) values ($1, $2, $3) on conflict (id) do update set replies = $3, ${renewed}`;
  await db.query({ text, values: [id, authorId, readTotal(page)] });
}

/** For a repost that the stated count included before this site stored it. */
export async function discountRepost(db: Queryable, postId: string): Promise<void> {
  await db.query({ text: 'update starling.remote_counts set other_reposts = other_reposts - 1 where id = $1', values: [postId] });
}

export async function saveUserCounts(
  db: Queryable,
  userId: UserId,
  { followers, following, outbox }: Record<'followers' | 'following' | 'outbox', Document | undefined>,
): Promise<void> {
  // A collection that could not be fetched keeps its count, and one that hides its size loses it.
  await db.query({
    text: `insert into starling.remote_counts as old (id, user_id, other_followers, following, posts)
      select id, id, $2::int - follower_count, $3::int, $4::int from ${live}.users where id = $1
      on conflict (id) do update set other_followers = case when $5 then excluded.other_followers else old.other_followers end,
        following = case when $6 then excluded.following else old.following end,
        posts = case when $7 then excluded.posts else old.posts end, ${renewed}`,
    values: [userId, ...[followers, following, outbox].map(readTotal), ...[followers, following, outbox].map(Boolean)],
  });
}
