import { live as schema } from '../../network/model/live-schema.ts';
import { streamRows } from './compare-tables.ts';
import type { Comparison } from './compare-tables.ts';

/** Finds followers-only posts in public indexes. Comparing with rebuilt rows would miss this, because they would have the same bug. */
export async function checkFollowersOnlyPosts({ live, findings }: Comparison): Promise<void> {
  const publicTables = {
    hashtags: 'post_id = posts.id',
    post_words: 'post_id = posts.id',
    reposts: 'post_id = posts.id',
    picture_uses: 'shown_by = posts.id and open',
  };
  for (const [table, condition] of Object.entries(publicTables)) {
    const text = `select id from ${schema}.posts where closed and exists (select from ${schema}.${table} where ${condition})`;
    for await (const { id } of streamRows<{ id: string }>(live, text))
      findings.addFault('posts', `post ${id} is followers-only, but public in ${table}`);
  }
}
