import { searchSchema } from '../../network/feeds/search/projection.ts';
import { live as networkSchema } from '../../network/model/sql/live-schema.ts';
import type { Projection } from '../../projections/projection.ts';
import { findTables } from '../../projections/replay/catalog.ts';
import { streamRows, type Comparison } from './compare-tables.ts';

const publicTables: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  [networkSchema]: { hashtags: 'post_id = posts.id', reposts: 'post_id = posts.id', picture_uses: 'shown_by = posts.id and open' },
  // The two checkpoints need not be equal, so the index may not have reached a narrowing yet.
  [searchSchema]: { post_words: `post_id = posts.id and post_id not in (select post_id from ${networkSchema}.narrowed_posts)` },
};

/** Finds restricted posts in public indexes. Comparing with rebuilt rows would miss this, because they would have the same bug. */
export async function checkRestrictedPosts({ live, findings }: Comparison, { schema }: Projection): Promise<void> {
  const tables = publicTables[schema];
  if (tables === undefined || (await findTables(live, networkSchema, ['posts'])).length === 0) return;
  for (const [table, condition] of Object.entries(tables)) {
    const text = `select id from ${networkSchema}.posts where closed and exists (select from ${schema}.${table} where ${condition})`;
    for await (const { id } of streamRows<{ id: string }>(live, text))
      findings.addFault('posts', `post ${id} is followers-only, but public in ${table}`);
  }
}
