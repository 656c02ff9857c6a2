import type { Batch } from '../batch.ts';
import { findOutdatedRows } from '../ledger/rows.ts';
import { named, postDeleted } from '../outcome.ts';
import { describeContradiction } from '../rows/duplicates.ts';
import type { PostRow, RepostRow } from '../rows/types.ts';
import { channelIdOf } from './channels.ts';
import { findBelowNarrowed, recordNarrowedPosts } from './narrowed-posts.ts';
import { planNewPost } from './new-post.ts';
import { missing, type Plan, type Planner } from './plan.ts';
import { planPostUpdate } from './post-update.ts';
import { keysAbove, lookUpPosts, targetOf, targetsAbove, type PostLookup } from './post-lookup.ts';
import { findReactions, planReaction } from './reactions.ts';
import { findPostChannels, findPrivateOwners, type Readers } from './readers.ts';
import { checkFollowers } from './unapproved-followers.ts';
import { isLaterThan } from '../deletions/plans.ts';

type Row = PostRow | RepostRow;

/** For reposts, and for posts that are not deleted. `deletions` has the batch's deleted posts by id. */
export function planPosts(batch: Batch, deletions: ReadonlyMap<string, PostRow>): Planner<Row> {
  return async (rows, options) => {
    const posts = await lookUpPosts(
      batch,
      rows.flatMap((row) => (row.type === 'post' ? [row.id, row.inReplyTo ?? row.id] : row.post)),
    );
    const postRows = rows.filter((row) => row.type === 'post');
    if (!options?.areOverruled) await recordNarrowedPosts(batch, postRows, posts);
    const [channels, belowNarrowed, stale] = await Promise.all([
      findPostChannels(batch, posts),
      findBelowNarrowed(batch, posts),
      findOutdatedRows(
        batch.services,
        postRows.filter(({ id }) => targetOf(posts, id)?.isPlaceholder),
      ),
    ]);
    const readers = { channels, belowNarrowed, unapproved: await checkFollowers(batch, findPrivateOwners(batch, postRows, channels)) };
    const reposts = await findReactions(
      batch,
      'reposts',
      rows.filter((row) => row.type === 'repost'),
      posts,
    );
    function plan(row: Row): Plan {
      if (row.type === 'repost') return planReaction(batch, row, targetOf(posts, row.post), reposts.get(row));
      const [post, known] = [posts.existing.get(row.id), targetOf(posts, row.id)];
      if (known && !known.isPlaceholder) {
        if (known.channelId && !channels.has(known.channelId)) return planOfDeletedChannel(batch, row, posts, readers);
        // The reposts of a post that this row restores count again.
        if (post && known.isDeleted && isLaterThan(row, post.deletedAsOf!)) posts.targets.set(posts.keyOf(row.id), post);
        if (post) return planPostUpdate(batch, row, post, posts, readers);
        if (known.isDeleted && batch.users.has(row.author!))
          return row.removed ? 'unchanged' : missing(named('post', row.id), { refusal: postDeleted });
      }
      if (deletions.has(row.id))
        return missing(named('post', row.id), { refusal: { ...postDeleted, message: describeContradiction(deletions.get(row.id)!) } });
      // A post that will not be written must stay a placeholder for the replies in this batch.
      if (stale.has(row)) return missing(named('post', row.id), {});
      return planNewPost(batch, row, posts, readers);
    }
    return parentsFirst(rows, posts).map((row) => [row, plan(row)]);
  };
}

/** A post that went with its channel agrees with its row only if the row has it in a deleted channel too. */
function planOfDeletedChannel(batch: Batch, row: PostRow, posts: PostLookup, { channels, belowNarrowed }: Readers): Plan {
  const above = row.channel === undefined ? targetsAbove(posts, row.inReplyTo) : [];
  const channelId = row.channel === undefined ? above.find((each) => each.channelId)?.channelId : channelIdOf(batch, row.channel);
  if (channelId && !channels.has(channelId) && !above.some(({ postId }) => belowNarrowed.has(postId))) return 'unchanged';
  const message = `The ${named('post', row.id)} was deleted with its channel, but your rows do not have it in a deleted channel. Send it and its replies under new ids, or as deleted.`;
  return { code: 'post-deleted', message };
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
    const queue = waitingFor.get(needed && keysAbove(posts, posts.keyOf(needed)).find((key) => waitingFor.has(key)));
    if (queue) queue.push(row);
    else add(row);
  }
  // The rest form cycles.
  return [...ordered, ...[...waitingFor.values()].flat()];
}
