import type { Table } from '../../../projections/tables/table.ts';
import { HiddenRows, type Hiding } from '../../../projections/tables/hidden-rows.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { type Queryable, runAll } from '../../../projections/postgres/database.ts';
import type { SchemaName } from '../../../projections/projection.ts';
import type { UserId } from '../../../events/ids.ts';
import { readModelTable } from '../../model/declarations/table.ts';

const matchPost = ({ postId }: { readonly postId: PostId }) => ({ id: postId });

/** The posts that are removed but not yet deleted permanently. Each projection that hides rows has its own copy. */
export const hiddenPostIds = readModelTable({
  name: 'hidden_post_ids',
  columns: { id: 'uuid not null', author_id: 'uuid not null', place: 'bigint not null' },
  key: ['id'],
  indexes: { hidden_post_ids_by_author: '(author_id)' },
  addedBy: { PostDeleted: ({ postId, restorable }, { user }) => (restorable ? { id: postId, author_id: user } : []) },
  removedBy: { PostRestored: matchPost, PostDeleted: matchPost },
  onAccountDeletion: 'in-batches',
});

export const postHiding: Hiding = {
  list: hiddenPostIds.name,
  changesList: (event) =>
    event.type === 'PostDeleted' ? event.restorable === true : event.type === 'PostRestored' || event.type === 'PostPurged',
  subjectOf: (event) => ('postId' in event ? (event.postId ?? undefined) : undefined),
};

const postsPerStep = 100;

/**
 * Brings back some rows of a deleted account's removed posts, so that its cleanup deletes them with the others. Nobody can read them in between.
 * Returns false if there were none.
 */
export async function releaseRemovedPosts(db: Queryable, schema: SchemaName, tables: readonly Table[], authorId: UserId): Promise<boolean> {
  const text = `select id from ${schema}.hidden_post_ids where author_id = $1 limit ${postsPerStep}`;
  const ids = (await db.query<{ id: PostId }>({ text, values: [authorId] })).map(({ id }) => id);
  if (ids.length > 0) await runAll(db, new HiddenRows(tables, postHiding).release(schema, ids));
  return ids.length > 0;
}
