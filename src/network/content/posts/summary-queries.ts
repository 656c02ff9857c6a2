import { live } from '../../model/sql/live-schema.ts';
import { canViewPost } from '../../visibility/sql.ts';
import { threadOf } from '../threads/rules.ts';
import { createPostLoader } from '../../model/loaders/post-loader.ts';
import { sharedStatement } from '../../model/sql/shared-statement.ts';
import type { PostSummary } from '../../model/rows/summaries.ts';

/** Without `offset 0`, PostgreSQL may hash all of the viewer's rows. */
const viewerHasRowIn = (table: string) =>
  `exists (select from ${live}.${table} where user_id = asked.viewer and post_id = wanted.id offset 0)`;

export const readSummaries = sharedStatement<PostSummary, 'ids'>(
  'status-facts',
  ['ids'],
  `select ${viewerHasRowIn('likes')} as liked, ${viewerHasRowIn('reposts')} as reposted, ${viewerHasRowIn('bookmarks')} as bookmarked, ${viewerHasRowIn('pins')} as pinned,
    coalesce((select quote_count::int from ${live}.posts where id = wanted.id), 0) as quotes,
    exists (select from ${live}.left_threads where user_id = asked.viewer offset 0)
      and exists (select from ${live}.left_threads where user_id = asked.viewer and thread_id = ${threadOf('wanted.id')} offset 0) as muted
  from unnest(asked.ids::uuid[]) with ordinality as wanted (id, number) order by number`,
);

/** `place` is null if the viewer may not see the post. */
export const loadPackedPositions = createPostLoader<{ place: string | null; author_place: string }>(
  'status-parents',
  `select parent.* from unnest($1::uuid[]) with ordinality as wanted (id, number) left join lateral (
    select place, (select place from ${live}.users where id = posts.author_id) as author_place
    from ${live}.posts where id = wanted.id and ${canViewPost('$2::uuid')} limit 1) parent on true order by number`,
);
