import type { UserId } from '../../../events/ids.ts';
import { unpackPosition, type Position } from '../../../events/position.ts';
import type { Rows } from '../../../projections/pages.ts';
import { live } from '../sql/live-schema.ts';
import { postColumns, postRow, type PostRow, type PostColumns } from './post-row.ts';

export interface EntryColumns extends PostColumns {
  readonly place: string;
  readonly reposted_by: UserId | null;
}

/** Joins list entries (place, post_id, reposted_by) to their posts and authors. */
export const entryRows: Rows<EntryColumns, PostRow> = {
  columns: `entry.place, entry.reposted_by, ${postColumns}`,
  from: `entry join ${live}.posts post on post.id = entry.post_id join ${live}.users on users.id = post.author_id`,
  toRow(logId, found) {
    const post = postRow(logId, found);
    // The positions differ if the entry is a repost, like or bookmark.
    if (found.place === found.post_place) return post;
    return asEntry(post, unpackPosition(logId, found.place), found.reposted_by);
  },
};

/**
 * Avoids `{ ...post, entry }`: V8 gives each object that is spread and then extended its own hidden class, which slows down property
 * access.
 */
export function asEntry(post: PostRow, position: Position, repostedBy: UserId | null): PostRow {
  return Object.assign({}, post, { entry: { position, repostedBy } });
}
