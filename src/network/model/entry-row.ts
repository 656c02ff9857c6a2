import type { UserId } from '../../events/ids.ts';
import { positionOf } from '../../events/position.ts';
import type { Rows } from '../../projections/pages.ts';
import type { Position } from '../../events/position.ts';
import { live } from './live-schema.ts';
import { postColumns, postRow } from './post-row.ts';
import type { PostRow, PostColumns } from './post-row.ts';

export interface EntryColumns extends PostColumns {
  readonly place: string;
  readonly reposted_by: UserId | null;
}

/** Entries (place, post_id, reposted_by) as posts with their authors. */
export const entryRows: Rows<EntryColumns, PostRow> = {
  columns: `entry.place, entry.reposted_by, ${postColumns}`,
  from: `entry join ${live}.posts post on post.id = entry.post_id join ${live}.users on users.id = post.author_id`,
  toRow(logId, found) {
    const post = postRow(logId, found);
    // The places differ for a repost, like or bookmark.
    if (found.place === found.post_place) return post;
    return asEntry(post, positionOf(logId, found.place), found.reposted_by);
  },
};

/** Not `{ ...post, entry }`: V8 gives each object that begins with a spread and then grows a class of its own, which slows all who read it. */
export function asEntry(post: PostRow, position: Position, repostedBy: UserId | null): PostRow {
  return Object.assign({}, post, { entry: { position, repostedBy } });
}
