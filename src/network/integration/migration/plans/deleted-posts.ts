import type { Batch } from '../batch.ts';
import { changedInStarling, named, notFound } from '../outcome.ts';
import type { PostRow } from '../rows/types.ts';
import { channelIdOf } from './channels.ts';
import { recordNarrowedPosts } from './narrowed-posts.ts';
import { placeholderFor } from './placeholders.ts';
import { differing, missing, remaining, type Plan, type Planner } from './plan.ts';
import { lookUpPosts, targetOf, targetsAbove, type PostLookup, type Target } from './post-lookup.ts';
import { findDeletionTimes } from '../deletions/plans.ts';
import { isNewer } from './post-update.ts';
import type { KnownPost } from '../queries.ts';

const moved = { code: 'conflict', message: 'Its thread has moved. Send it and the replies below it under new ids.' } as const;

/** For the rows of deleted posts, and of the posts of deleted users. One that Starling never had becomes a placeholder in the ledger. */
export function planDeletedPosts(batch: Batch): Planner<PostRow> {
  return async (rows) => {
    const posts = await lookUpPosts(
      batch,
      rows.flatMap(({ id, inReplyTo }) => [id, inReplyTo ?? id]),
    );
    await recordNarrowedPosts(batch, rows, posts);
    const times = await findDeletionTimes(
      batch,
      rows.filter(({ id }) => posts.existing.has(id)),
    );
    return rows.map((row) => {
      const post = posts.existing.get(row.id);
      return [row, post ? planStoredPost(batch, row, post, times.get(row)!) : planAbsentPost(batch, row, posts)];
    });
  };
}

function planStoredPost({ users }: Batch, row: PostRow, post: KnownPost, asOf: number): Plan {
  const [what, { postId, channelId, authorId }] = [named('post', row.id), post];
  // The author's deleted row hides it.
  if (!row.deleted && users.get(row.author!)?.userId === authorId) return 'unchanged';
  if (!row.deleted) return differing(what, ['author'], { refusal: { code: 'conflict', message: 'Its author cannot change.' } });
  if (post.deletedAsOf !== null && !row.permanent) return 'unchanged';
  // A deleted row without a time applies whenever it arrives.
  const wasRestoredSince = row.updatedAt !== undefined && !row.permanent && !isNewer(row, post.removalChangedAt);
  if (!post.removal && (post.isEdited || wasRestoredSince)) return remaining(what, { refusal: changedInStarling });
  const command = row.permanent
    ? ({ type: 'DeleteUneditedPost', postId } as const)
    : ({ type: 'DeferPostDeletion', postId, asOf, ...(channelId && { channelId }) } as const);
  return remaining(what, { writes: [{ userId: authorId, actor: `author of ${what}`, command }] });
}

function planAbsentPost(batch: Batch, row: PostRow, posts: PostLookup): Plan {
  const [what, known] = [named('post', row.id), targetOf(posts, row.id)];
  if (batch.mode === 'compare')
    return known && hidesMove(row, known, posts) ? differing(what, ['channel'], { refusal: moved }) : 'unchanged';
  if (known && !known.isPlaceholder) return 'unchanged';

  const { channel, inReplyTo } = row;
  const channelId = channel === undefined ? null : channelIdOf(batch, channel);
  if (channelId === undefined) return notFound('channel', channel!);
  // A later row can add what an earlier one did not say, but cannot widen the audience.
  const postEntry = {
    ...placeholderFor(row, posts),
    isRestricted: known?.isRestricted || (wasRestricted(batch, row) ?? known?.isRestricted ?? null),
    channelId: channelId ?? known?.channelId ?? null,
    parentKey: inReplyTo === undefined ? (known?.parentKey ?? null) : posts.keyOf(inReplyTo),
  };
  const isKnown = (['postId', 'isRestricted', 'channelId', 'parentKey'] as const).every((name) => known?.[name] === postEntry[name]);
  return isKnown ? 'unchanged' : missing(what, { postEntry });
}

/** The replies to a stored post inherit its channel, so their own rows do not show that the thread has moved. */
function hidesMove({ inReplyTo }: PostRow, { isPlaceholder, hasReplies, channelId }: Target, posts: PostLookup): boolean {
  return (
    !isPlaceholder &&
    hasReplies === true &&
    targetsAbove(posts, inReplyTo).some((above) => above.channelId && above.channelId !== channelId)
  );
}

function wasRestricted({ users, deletedUsers }: Batch, { visibility, author = '' }: PostRow): boolean | undefined {
  if (visibility !== undefined) return visibility === 'FOLLOWERS';
  const user = users.get(author);
  return user?.row && !deletedUsers.has(author) ? undefined : (user ?? deletedUsers.get(author))?.isPrivate;
}
