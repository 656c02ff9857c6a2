import { isListedFor } from '../../visibility/sql.ts';
import { hasMedia } from '../../content/posts/tables.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import type { UserSql } from '../../visibility/accounts-sql.ts';
import { isOnAuthorsTimeline } from '../../visibility/timelines-sql.ts';

/** Whose posts a public timeline contains. */
export type TimelineScope = 'LOCAL' | 'REMOTE' | 'ALL';

export function isInScope({ remote }: Pick<PostRow, 'remote'>, scope: TimelineScope): boolean {
  return scope === 'ALL' || scope === (remote ? 'REMOTE' : 'LOCAL');
}

/** Selects the entries of a public timeline. `condition` ends with the order and the limit. */
export function publicEntriesSql(scope: TimelineScope, viewer: UserSql, condition: string, onlyMedia = false): string {
  const select = (origin: string): string =>
    `select place, id as post_id, null::uuid as reposted_by from ${live}.posts
      where ${origin} and ${onlyMedia ? hasMedia : true} and ${isListedFor(viewer)} and ${condition}`;
  const [local, remote] = [select(`${isOnAuthorsTimeline} and remote is null`), select('not history and remote is not null')];
  // Local and remote posts have separate indexes.
  return { LOCAL: local, REMOTE: remote, ALL: `select * from ((${local}) union all (${remote})) entries where ${condition}` }[scope];
}
