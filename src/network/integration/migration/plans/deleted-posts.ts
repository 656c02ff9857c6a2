import type { Batch } from '../batch.ts';
import { changedInStarling, named, notFound } from '../outcome.ts';
import type { PostRow } from '../rows/types.ts';
import { channelIdOf } from './channels.ts';
import { recordNarrowedPosts } from './narrowed-posts.ts';
import { placeholderFor } from './placeholders.ts';
import { differing, missing, remaining, type Plan, type Planner } from './plan.ts';
import { lookUpPosts, targetOf, type PostLookup } from './post-lookup.ts';

/** For the rows of deleted posts, and of the posts of deleted users. One that Starling never had becomes a placeholder in the ledger. */
export function planDeletedPosts(batch: Batch): Planner<PostRow> {
  return async (rows) => {
    const posts = await lookUpPosts(
      batch,
      rows.flatMap(({ id, inReplyTo }) => [id, inReplyTo ?? id]),
    );
    await recordNarrowedPosts(batch, rows, posts);
    return rows.map((row) => [row, planDeletion(batch, row, posts)]);
  };
}

function planDeletion(batch: Batch, row: PostRow, posts: PostLookup): Plan {
  const [what, post, known] = [named('post', row.id), posts.existing.get(row.id), targetOf(posts, row.id)];
  if (post && !row.deleted) return differing(what, ['author'], { refusal: { code: 'conflict', message: 'Its author cannot change.' } });
  if (post?.isEdited) return remaining(what, { refusal: changedInStarling });
  if (post)
    return remaining(what, {
      writes: [{ userId: post.authorId, actor: `author of ${what}`, command: { type: 'DeleteUneditedPost', postId: post.postId } }],
    });
  if (batch.mode === 'compare' || (known && !known.isPlaceholder)) return 'unchanged';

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

function wasRestricted({ users, deletedUsers }: Batch, { visibility, author = '' }: PostRow): boolean | undefined {
  if (visibility !== undefined) return visibility === 'FOLLOWERS';
  return users.get(author)?.row ? undefined : (users.get(author) ?? deletedUsers.get(author))?.isPrivate;
}
