import { clockSkewMsMax, idTimestamp } from '../../../model/values/post-id.ts';
import type { Batch } from '../batch.ts';
import { named, type Refusal } from '../outcome.ts';
import type { KnownPost } from '../queries.ts';
import { findAmbiguity } from '../rows/ambiguity.ts';
import { groupByIdentity } from '../rows/duplicates.ts';
import type { PostRow } from '../rows/types.ts';
import { recordNarrowedPosts } from './narrowed-posts.ts';
import { lookUpPosts, targetOf, type PostLookup } from './post-lookup.ts';

/** Refuses the rows that could publish or delete the wrong post. They get no plan, so that the ledger does not record their versions. */
export async function refuseAmbiguousPosts(batch: Batch, rows: readonly PostRow[]): Promise<Map<PostRow, Refusal>> {
  const refusals = new Map<PostRow, Refusal>();
  const groups = groupByIdentity(rows).filter((group) => group.length > 1 || group[0]!.deleted);
  if (groups.length === 0) return refusals;
  const posts = await lookUpPosts(
    batch,
    groups.flat().flatMap(({ id, inReplyTo }) => [id, inReplyTo ?? id]),
  );
  for (const group of groups) {
    const [post, ambiguity] = [posts.existing.get(group[0]!.id), findAmbiguity(group, batch.mode)];
    const code = batch.mode === 'compare' ? (post ? 'different' : 'missing') : 'conflict';
    for (const row of group) {
      if (ambiguity && !(post && ambiguity.allowsDeletion)) refusals.set(row, { code, message: ambiguity.message });
      else if (post && deletesOtherPost(batch, row, post, posts)) {
        const message = `The ${named('post', row.id)} has another date in Starling, and another author, parent or channel, so this row does not delete it. Give each post its own id, or omit "createdAt" to delete it anyway.`;
        refusals.set(row, { code, message });
      }
    }
  }
  await recordNarrowedPosts(batch, [...refusals.keys()], posts);
  return refusals;
}

/** No field proves it alone, because products replace the author or the date when they delete a post. */
function deletesOtherPost({ users, channels }: Batch, row: PostRow, post: KnownPost, posts: PostLookup): boolean {
  const { deleted, author, createdAt, inReplyTo, channel } = row;
  if (!deleted || createdAt === undefined) return false;
  // Each system has its own time for a post that was written to both.
  if (Math.abs(idTimestamp(post.postId) - createdAt) <= (post.isMigrated ? 0 : clockSkewMsMax)) return false;
  if (author !== undefined && users.get(author)?.userId !== post.authorId) return true;
  if (channel !== undefined && channels.get(channel)?.channelId !== post.channelId) return true;
  if (inReplyTo !== undefined) return targetOf(posts, inReplyTo)?.postId !== post.parentId;
  // A row with an author also says what its post lacks.
  return author !== undefined && (post.parentId !== null || (channel === undefined && post.channelId !== null));
}
