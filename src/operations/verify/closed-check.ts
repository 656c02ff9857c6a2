import { live as schema } from '../../network/model/live-schema.ts';
import { eachRow } from './compare-tables.ts';
import type { Comparing } from './compare-tables.ts';

/** Finds closed posts where everybody looks. Rebuilt rows would have the same mistake. */
export async function checkClosedPosts({ live, findings }: Comparing): Promise<void> {
  const places = {
    hashtags: 'post_id = posts.id',
    post_words: 'post_id = posts.id',
    reposts: 'post_id = posts.id',
    picture_uses: 'shown_by = posts.id and open',
  };
  for (const [table, belongs] of Object.entries(places)) {
    const text = `select id from ${schema}.posts where closed and exists (select from ${schema}.${table} where ${belongs})`;
    for await (const { id } of eachRow<{ id: string }>(live, text))
      findings.found('posts', `post ${id} is for followers, and open to all in ${table}`);
  }
}
