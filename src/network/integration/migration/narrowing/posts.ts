import { idTimestamp, type PostId } from '../../../model/values/post-id.ts';
import type { Batch } from '../batch.ts';
import { findOutdatedRows } from '../ledger/rows.ts';
import { channelIdOf } from '../plans/channels.ts';
import { lookUpPosts, targetOf, type PostLookup, type Target } from '../plans/post-lookup.ts';
import type { KnownPost } from '../queries.ts';
import type { PostRow } from '../rows/types.ts';
import { narrow, removeThreads, restrictThreads } from './write.ts';

/** `removed` stands for an audience that the post cannot get here, and that may lack some of its readers. */
type Narrowing = 'unlisted' | 'followers' | 'removed';

/** Gives stored posts the narrower audience of their rows, before the rest of those is planned. Returns the rows that have changed something. */
export async function narrowPosts(batch: Batch, rows: readonly PostRow[]): Promise<PostRow[]> {
  const { services } = batch;
  const posts = await lookUpPosts(
    batch,
    rows.map(({ id }) => id),
  );
  const wanted = new Map(rows.map((row) => [row, findNarrowing(batch, row, posts)]));
  const candidates = rows.filter((row) => wanted.get(row));
  const outdated = await findOutdatedRows(services, candidates);
  const current = candidates.filter((row) => !outdated.has(row));
  function withNarrowing(narrowing: Narrowing): [stored: KnownPost[], absent: PostId[]] {
    const ids = current.flatMap((row) => (wanted.get(row) === narrowing ? row.id : []));
    return [
      ids.flatMap((id) => posts.existing.get(id) ?? []),
      ids.flatMap((id) => (posts.existing.has(id) ? [] : targetOf(posts, id)!.postId)),
    ];
  }
  await removeThreads(services, ...withNarrowing('removed'));
  await restrictThreads(services, ...withNarrowing('followers'));
  await narrow(services, withNarrowing('unlisted')[0], 'unlisted');
  return current.filter(({ id }) => posts.existing.has(id));
}

function findNarrowing(batch: Batch, row: PostRow, posts: PostLookup): Narrowing | undefined {
  const [post, target] = [posts.existing.get(row.id), targetOf(posts, row.id)];
  if (target === undefined || !(post ? isSamePost(batch, row, post) : target.hasReplies)) return undefined;
  // A placeholder that does not know its channel has replies that do.
  if (target.isPlaceholder && target.isRestricted === null && row.channel !== undefined) return undefined;
  const isPrivate = row.visibility ? row.visibility === 'FOLLOWERS' : batch.users.get(row.author ?? '')?.isPrivateInProduct === true;
  // The hold says that this has been done. Since then, the rows of the replies decide whether they are shown.
  if (losesReaders(batch, row, target, post, isPrivate))
    return (post && !post.removal) || !posts.narrowed.has(posts.keyOf(row.id)) ? 'removed' : undefined;
  if (target.channelId !== null || row.channel !== undefined || target.isRestricted) return undefined;
  if (isPrivate) return 'followers';
  return row.visibility === 'UNLISTED' && post?.visibility === 'PUBLIC' ? 'unlisted' : undefined;
}

/** Two of the product's tables may use the same id. */
function isSamePost({ users }: Batch, { author, createdAt }: PostRow, post: KnownPost): boolean {
  const hasSameDate = post.isMigrated && idTimestamp(post.postId) === createdAt;
  return author === undefined || users.get(author)?.userId === post.authorId || hasSameDate;
}

/** A post can neither leave its channel nor enter another. An unknown channel counts as private. */
function losesReaders(batch: Batch, row: PostRow, { channelId }: Target, post: KnownPost | undefined, isPrivate: boolean): boolean {
  if (post?.isInOpenChannel && row.visibility === 'FOLLOWERS') return true;
  if (row.channel === undefined) return channelId !== null && row.inReplyTo === undefined && !row.deleted && isPrivate;
  if (channelIdOf(batch, row.channel) === channelId) return false;
  return batch.channels.get(row.channel)?.access !== 'OPEN' || batch.deletedChannels.has(row.channel);
}
