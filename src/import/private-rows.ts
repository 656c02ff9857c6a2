import { live } from '../network/model/sql/live-schema.ts';
import type { PostId } from '../network/model/values/post-id.ts';
import { plainArray, type Queryable } from '../projections/postgres/database.ts';
import { type AuthoredPost, importedPostId } from './authors.ts';
import { type Post, type PostsTable, readWithPrivateRows } from './posts-file.ts';
import type { FileUser } from './users.ts';

/** A post that an earlier import created from a row that the table now marks as private. */
export interface NowPrivatePost {
  readonly postId: PostId;
  readonly author: FileUser;
  /** It is followers-only already. */
  readonly closed: boolean;
}

/** A removed post counts too, because it may return. */
const select = ['posts', 'hidden_posts']
  .map((table) => `select id, closed from ${live}.${table} where id = any($1::uuid[])`)
  .join(' union all ');

/**
 * A post's id depends on how many identical texts of its author came before it, and the earlier table is unknown. The private rows are
 * therefore tried both in their places and after all others. A post that still belongs to an imported row is never returned.
 */
export async function findNowPrivatePosts(
  table: PostsTable,
  withAuthors: (batches: AsyncIterable<readonly Post[]>) => AsyncIterable<readonly AuthoredPost[]>,
  database: Queryable,
  signal: AbortSignal,
): Promise<NowPrivatePost[]> {
  async function* privateRowsLast() {
    for await (const batch of readWithPrivateRows(table)) yield batch.filter(({ isPrivateRow }) => !isPrivateRow);
    for await (const batch of readWithPrivateRows(table)) yield batch.filter(({ isPrivateRow }) => isPrivateRow);
  }
  const found = new Map<PostId, NowPrivatePost>();
  for (const rows of [readWithPrivateRows(table), privateRowsLast()]) {
    for await (const batch of withAuthors(rows)) {
      signal.throwIfAborted();
      const authors = new Map<PostId, FileUser>();
      for (const post of batch) {
        if (post.isPrivateRow) for (const id of possibleIds(post)) authors.set(id, post.author);
        else if (found.size > 0) for (const id of possibleIds(post)) found.delete(id);
      }
      if (authors.size === 0) continue;
      const stored = await database.query<{ id: PostId; closed: boolean }>({ text: select, values: [plainArray([...authors.keys()])] });
      for (const { id, closed } of stored) found.set(id, { postId: id, author: authors.get(id)!, closed });
    }
  }
  // The id of the command that makes an account private derives from them, so their order must be stable.
  return [...found.keys()].toSorted().map((id) => found.get(id)!);
}

/** The earlier import may or may not have kept the dates. */
const possibleIds = ({ authorKey, fingerprint, time, unusedTime }: AuthoredPost): PostId[] =>
  [time, unusedTime].map((each) => importedPostId(authorKey, fingerprint, each));
