import { clockSkewMsMax, idTimestamp } from '../../../model/values/post-id.ts';
import type { Batch } from '../batch.ts';
import { named, type Refusal } from '../outcome.ts';
import type { KnownPost } from '../queries.ts';
import { findAmbiguity } from '../rows/ambiguity.ts';
import { groupByIdentity } from '../rows/duplicates.ts';
import type { PostRow } from '../rows/types.ts';
import { recordNarrowedPosts } from './narrowed-posts.ts';
import { lookUpPosts } from './post-lookup.ts';

/** Refuses the rows that could publish or delete the wrong post. They get no plan, so that the ledger does not record their versions. */
export async function refuseAmbiguousPosts(batch: Batch, rows: readonly PostRow[]): Promise<Map<PostRow, Refusal>> {
  const refusals = new Map<PostRow, Refusal>();
  const groups = groupByIdentity(rows).filter((group) => group.length > 1 || group[0]!.deleted);
  if (groups.length === 0) return refusals;
  const posts = await lookUpPosts(
    batch,
    groups.map((group) => group[0]!.id),
  );
  for (const group of groups) {
    const [post, ambiguity] = [posts.existing.get(group[0]!.id), findAmbiguity(group, batch.mode)];
    const code = batch.mode === 'compare' ? (post ? 'different' : 'missing') : 'conflict';
    for (const row of group) {
      if (ambiguity && !(post && ambiguity.allowsDeletion)) refusals.set(row, { code, message: ambiguity.message });
      else if (post && deletesOtherPost(batch, row, post)) {
        const message = `The ${named('post', row.id)} has another author and date in Starling, so this row does not delete it. Give each post its own id, or omit "author" to delete it anyway.`;
        refusals.set(row, { code, message });
      }
    }
  }
  await recordNarrowedPosts(batch, [...refusals.keys()], posts);
  return refusals;
}

/** The author alone proves nothing, because some products replace it when they delete a post. */
function deletesOtherPost({ users }: Batch, { deleted, author, createdAt }: PostRow, post: KnownPost): boolean {
  if (!deleted || author === undefined || createdAt === undefined || users.get(author)?.userId === post.authorId) return false;
  // Each system has its own time for a post that was written to both.
  return Math.abs(idTimestamp(post.postId) - createdAt) > (post.isMigrated ? 0 : clockSkewMsMax);
}
