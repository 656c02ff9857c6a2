import { SetsByKey } from '../../../../platform/collections/large-collections.ts';
import { plainArray } from '../../../../projections/postgres/database.ts';
import { live } from '../../../model/sql/live-schema.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import type { Batch } from '../batch.ts';
import { findOutdatedRows } from '../ledger/rows.ts';
import type { PostRow } from '../rows/types.ts';
import { channelIdOf } from './channels.ts';
import { targetOf, targetsAbove, type PostLookup } from './post-lookup.ts';
import { isAnyPostHeld, isHeld, setHolds } from '../holds/store.ts';

// A product can give a post an audience that it cannot get here, for example by moving it to another channel. Whatever is written below it from
// then on must not inherit the audience that it has here.

/** Notes which of the rows' posts have a narrower audience in the product, and which no longer do. */
export async function recordNarrowedPosts(batch: Batch, rows: readonly PostRow[], posts: PostLookup): Promise<void> {
  if (batch.mode === 'compare') return;
  const written = rows.filter(({ id }) => targetOf(posts, id)?.authorId);
  const narrowed = new Set(written.flatMap((row) => (isNarrower(batch, row, posts) ? row.id : [])));
  // A deleted row need not state its audience.
  const changed = written.filter(({ id, deleted }) =>
    posts.narrowed.has(posts.keyOf(id)) ? !narrowed.has(id) && !deleted : narrowed.has(id),
  );
  const outdated = await findOutdatedRows(batch.services, changed);
  const current = changed.filter((row) => !outdated.has(row));
  await setHolds(batch.services, 'post', new Map(current.map(({ id }) => [targetOf(posts, id)!.postId, narrowed.has(id)])));
}

function isNarrower(batch: Batch, { id, channel, visibility, author = '', inReplyTo, deleted }: PostRow, posts: PostLookup): boolean {
  const post = targetOf(posts, id)!;
  const isMovedOut = post.channelId !== null && inReplyTo === undefined && channel === undefined && !deleted;
  if (isMovedOut || (channel !== undefined && channelIdOf(batch, channel) !== post.channelId)) return true;
  if (targetsAbove(posts, inReplyTo).some(({ channelId }) => channelId !== null && channelId !== post.channelId)) return true;
  if (post.channelId !== null) return visibility === 'FOLLOWERS' && posts.existing.get(id)?.isInOpenChannel === true;
  return !post.isRestricted && (visibility ? visibility === 'FOLLOWERS' : batch.users.get(author)?.isPrivateInProduct === true);
}

/** Returns the targets that are narrowed, or are below a post that is, and their narrowed ancestors. */
export async function findBelowNarrowed({ services }: Batch, { targets }: PostLookup): Promise<Set<PostId>> {
  const rows = await services.database.query<{ id: PostId; parentId: PostId | null; isNarrowed: boolean }>({
    text: `with recursive above (id, parent_id) as (
        select null::uuid, unnest($1::uuid[]) where ${isAnyPostHeld}
        union select parent_id, (select link.parent_id from ${live}.thread_links link where post_id = above.parent_id) from above)
      select id, parent_id as "parentId",
        ${isHeld('post', 'above.id')} as "isNarrowed"
      from above where id is not null`,
    values: [plainArray([...targets.values()].map(({ postId }) => postId))],
  });
  const replies = new SetsByKey<PostId | null, PostId>();
  for (const { id, parentId } of rows) replies.add(parentId, id);
  const below = new Set(rows.flatMap(({ id, isNarrowed }) => (isNarrowed ? id : [])));
  for (const id of below) for (const reply of replies.get(id)) below.add(reply);
  return below;
}
