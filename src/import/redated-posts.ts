import { live } from '../network/model/sql/live-schema.ts';
import type { PostId } from '../network/model/values/post-id.ts';
import { plainArray, type Queryable } from '../projections/postgres/database.ts';
import { type AuthoredPost, importedPostId } from './authors.ts';

/** A post's id contains its date. This finds the posts of a table that an earlier import created with or without their dates, unlike this one. */
export async function* withRedatedIds(
  batches: AsyncIterable<readonly AuthoredPost[]>,
  database: Queryable,
): AsyncGenerator<readonly AuthoredPost[]> {
  for await (const batch of batches) {
    const ids = batch.map(({ authorKey, fingerprint, unusedTime }) => importedPostId(authorKey, fingerprint, unusedTime));
    const rows = await database.query<{ id: PostId }>({
      text: `select post_id as id from ${live}.entries where post_id = any($1::uuid[]) and not reposted`,
      values: [plainArray(ids)],
    });
    const existing = new Set(rows.map(({ id }) => id));
    yield batch.map((post, at) => (existing.has(ids[at]!) ? { ...post, existingId: ids[at]! } : post));
  }
}
