import type { UserId } from '../events/ids.ts';
import { isPublic, isPublicOrUnlisted } from '../network/content/posts/details.ts';
import { live } from '../network/model/sql/live-schema.ts';
import type { PostId } from '../network/model/values/post-id.ts';
import { plainArray } from '../projections/postgres/database.ts';
import type { ImportContext } from './context.ts';
import type { LinkedPost } from './linked-posts.ts';
import type { ItemImporter } from './personal/item-importer.ts';

interface StoredPost {
  readonly id: PostId;
  readonly authorId: UserId;
  readonly unlisted: boolean;
}

/** A removed post counts too, because it may return. */
const selectOpen = ['posts', 'hidden_posts']
  .map((table) => `select id, author_id as "authorId", unlisted from ${live}.${table} where id = any($1::uuid[]) and not closed`)
  .join(' union all ');

/** Gives the posts of an earlier import the narrower audience that the files or the operator now state. */
export async function narrowEarlierPosts(
  batches: AsyncIterable<readonly LinkedPost[]>,
  importer: ItemImporter,
  context: ImportContext,
): Promise<void> {
  const database = await context.readModels?.();
  if (database === undefined) return;
  for await (const batch of batches) {
    const stated = new Map(
      batch.flatMap(({ postId, details, isPresumedPrivate }) =>
        isPublic(details) || isPresumedPrivate ? [] : [[postId, details] as const],
      ),
    );
    if (stated.size === 0) continue;
    for (const { id: postId, authorId, unlisted } of await database.query<StoredPost>({
      text: selectOpen,
      values: [plainArray([...stated.keys()])],
    })) {
      const visibility = isPublicOrUnlisted(stated.get(postId)) ? 'unlisted' : 'followers';
      if (visibility === 'followers' || !unlisted) await narrowPost(authorId, postId, visibility, importer);
    }
  }
}

/** The caller has checked that the post's audience is wider. */
export async function narrowPost(
  author: UserId,
  postId: PostId,
  visibility: 'unlisted' | 'followers',
  importer: ItemImporter,
): Promise<void> {
  await importer.send('audience restriction', author, `${postId} ${visibility}`, {
    type: 'NarrowPost',
    postId,
    visibility,
    byOperator: true,
  });
}
