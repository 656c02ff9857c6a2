import type { UserId } from '../../../events/ids.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { isHidden, isInactive } from '../../visibility/accounts-sql.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { isInAudience, managesChannelOf } from '../../visibility/sql.ts';
import { isHiddenReply, canHide, canTakePart, starterOf } from './rules.ts';
import { createPostLoader } from '../../model/loaders/post-loader.ts';
import type { ThreadLine } from '../../model/rows/thread-line.ts';

/** `ThreadCache.line` mirrors this statement. */
export const loadLine = createPostLoader<ThreadLine>(
  'thread-lines',
  `select wanted.id, (select parent_id from ${live}.thread_links where post_id = wanted.id and not detached) as "parentId", posts.id is null as deleted,
    case when ${managesChannelOf('$2::uuid', 'posts')} then ${isInactive('posts.author_id')} else ${isHidden('$2::uuid', 'posts.author_id')} end
      or ${isInAudience('$2::uuid', 'posts')} is false as unwanted, state.hidden, state.may as "viewerMayHide",
    state.hidden and ${canTakePart('$2::uuid')} and coalesce(
      (select bool_or(user_id = $2) from ${live}.hidden_answers where post_id = wanted.id and hides),
      ${starterOf('wanted.id')} = $2, false) as "viewerMayUnhide"
  from unnest($1::uuid[]) with ordinality as wanted (id, number) left join ${live}.posts on posts.id = wanted.id
  cross join lateral (select ${isHiddenReply('posts')} as hidden, ${canHide('$2')} as may offset 0) state
  order by wanted.number`,
);

/** The newest replies by `author` that the viewer may hide and has not hidden yet. */
export async function findRepliesToHide(db: Queryable, viewer: UserId, author: UserId, count: number): Promise<PostId[]> {
  const found = await db.query<{ id: PostId }>({
    name: 'answers-to-hide',
    text: `select id from ${live}.posts where author_id = $2 and in_reply_to is not null and ${canHide('$1::uuid')}
      and not exists (select from ${live}.hidden_answers where post_id = posts.id and user_id = $1 and hides) order by place desc limit $3`,
    values: [viewer, author, count],
  });
  return found.map(({ id }) => id);
}
