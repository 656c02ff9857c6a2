import type { Batch } from '../batch.ts';
import { named } from '../outcome.ts';
import type { PostRow, RepostRow } from '../rows/types.ts';
import { findBelowNarrowed, recordNarrowedPosts } from './narrowed-posts.ts';
import { planNewPost } from './new-post.ts';
import { missing, type Plan, type Planner } from './plan.ts';
import { planCorrection } from './post-correction.ts';
import { keysAbove, lookUpPosts, targetOf, type PostLookup } from './post-lookup.ts';
import { findReactions, planReaction } from './reactions.ts';
import { findPostChannels } from './readers.ts';
import { checkFollowers } from './unapproved-followers.ts';

type Row = PostRow | RepostRow;

const deleted = {
  code: 'post-deleted',
  message: 'It was deleted, and a migration does not bring it back. Use a new id for another post.',
} as const;

/** For reposts, and for posts that are not deleted. */
export function planPosts(batch: Batch): Planner<Row> {
  return async (rows) => {
    const posts = await lookUpPosts(
      batch,
      rows.flatMap((row) => (row.type === 'post' ? [row.id, row.inReplyTo ?? row.id] : row.post)),
    );
    const postRows = rows.filter((row) => row.type === 'post');
    await recordNarrowedPosts(batch, postRows, posts);
    const [channels, belowNarrowed, unapproved] = await Promise.all([
      findPostChannels(batch, posts),
      findBelowNarrowed(batch, posts),
      checkFollowers(
        batch,
        postRows.map(({ author }) => author!),
      ),
    ]);
    const readers = { channels, belowNarrowed, unapproved };
    const reposts = await findReactions(
      batch,
      'reposts',
      rows.filter((row) => row.type === 'repost'),
      posts,
    );
    function plan(row: Row): Plan {
      if (row.type === 'repost') return planReaction(batch, row, targetOf(posts, row.post), reposts.has(row));
      const [post, known] = [posts.existing.get(row.id), targetOf(posts, row.id)];
      // The posts of a deleted channel went with it.
      if (known?.channelId && !channels.has(known.channelId)) return 'unchanged';
      if (post) return planCorrection(batch, row, post, posts, readers);
      if (known?.isDeleted && batch.users.has(row.author!)) return missing(named('post', row.id), { refusal: deleted });
      return planNewPost(batch, row, posts, readers);
    }
    return parentsFirst(rows, posts).map((row) => [row, plan(row)]);
  };
}

/** Keeps the order, except that a row which is dated before the post that it needs comes right after that post. */
function parentsFirst(rows: readonly Row[], posts: PostLookup): Row[] {
  const waitingFor = new Map<string | undefined, Row[]>(rows.flatMap((row) => (row.type === 'post' ? [[posts.keyOf(row.id), []]] : [])));
  const ordered: Row[] = [];
  function add(row: Row): void {
    ordered.push(row);
    if (row.type !== 'post') return;
    const waiting = waitingFor.get(posts.keyOf(row.id)) ?? [];
    waitingFor.delete(posts.keyOf(row.id));
    for (const each of waiting) add(each);
  }
  for (const row of rows) {
    const needed = row.type === 'post' ? row.inReplyTo : row.post;
    const queue = waitingFor.get(needed && keysAbove(posts, posts.keyOf(needed)).at(-1));
    if (queue) queue.push(row);
    else add(row);
  }
  // The rest form cycles.
  return [...ordered, ...[...waitingFor.values()].flat()];
}
