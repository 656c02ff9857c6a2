import { SetsByKey } from '../../../../platform/collections/large-collections.ts';
import { plainArray } from '../../../../projections/postgres/database.ts';
import { live } from '../../../model/sql/live-schema.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import type { Batch } from '../batch.ts';
import { findOutdatedRows } from '../ledger/rows.ts';
import type { PostRow } from '../rows/types.ts';
import { channelIdOf } from './channels.ts';
import { targetOf, type PostLookup, type Target } from './post-lookup.ts';

// A product can make a post private or move it to another channel, which Starling cannot. Whatever is written below it from then on must not
// inherit the audience that it has here.

/** Notes which of the rows' posts have a narrower audience in the product, and which no longer do. */
export async function recordNarrowedPosts(batch: Batch, rows: readonly PostRow[], posts: PostLookup): Promise<void> {
  if (batch.mode === 'compare') return;
  const written = rows.filter(({ id }) => targetOf(posts, id)?.authorId);
  const narrowed = new Set(written.flatMap((row) => (isNarrower(batch, row, targetOf(posts, row.id)!) ? row.id : [])));
  // A deleted row need not state its audience.
  const changed = written.filter(({ id, deleted }) =>
    posts.narrowed.has(posts.keyOf(id)) ? !narrowed.has(id) && !deleted : narrowed.has(id),
  );
  const outdated = await findOutdatedRows(batch.services, changed);
  const ids = changed.flatMap((row) => (outdated.has(row) ? [] : row.id));
  if (ids.length === 0) return;
  await batch.services.database.query({
    text: `update starling.migrated_posts entry set is_narrowed = given.is_narrowed
      from unnest($1::text[], $2::boolean[]) as given (key, is_narrowed) where entry.key = given.key`,
    values: [ids.map((id) => posts.keyOf(id)), plainArray(ids.map((id) => narrowed.has(id)))],
  });
}

function isNarrower(batch: Batch, { channel, visibility, author = '' }: PostRow, post: Target): boolean {
  if (channel !== undefined) return channelIdOf(batch, channel) !== post.channelId;
  return !post.isRestricted && (visibility ? visibility === 'FOLLOWERS' : batch.users.get(author)?.isPrivateInProduct === true);
}

/** Returns the targets that are narrowed, or are below a post that is, and their narrowed ancestors. */
export async function findBelowNarrowed({ services }: Batch, { targets }: PostLookup): Promise<Set<PostId>> {
  const rows = await services.database.query<{ id: PostId; parentId: PostId | null; isNarrowed: boolean }>({
    text: `with recursive above (id, parent_id) as (
        select null::uuid, unnest($1::uuid[]) where (select post_id from starling.migrated_posts where is_narrowed order by 1 limit 1) is not null
        union select parent_id, (select link.parent_id from ${live}.thread_links link where post_id = above.parent_id) from above)
      select id, parent_id as "parentId",
        exists (select from starling.migrated_posts where is_narrowed and post_id = id offset 0) as "isNarrowed"
      from above where id is not null`,
    values: [plainArray([...targets.values()].map(({ postId }) => postId))],
  });
  const replies = new SetsByKey<PostId | null, PostId>();
  for (const { id, parentId } of rows) replies.add(parentId, id);
  const below = new Set(rows.flatMap(({ id, isNarrowed }) => (isNarrowed ? id : [])));
  for (const id of below) for (const reply of replies.get(id)) below.add(reply);
  return below;
}
