import { limits } from '../../../config/limits.ts';
import type { Context } from '../../model/context.ts';
import { live } from '../../model/live-schema.ts';
import type { PostId } from '../../model/post-id.ts';
import { isInAudience } from '../../visibility/sql.ts';
import { loadStanding, loaderOfPosts } from './standing.ts';

/** Finds out whether the viewer wrote a post in a thread, or was mentioned in or notified about one. */
export async function takesPartInThread(post: PostId, context: Context): Promise<boolean> {
  if (context.viewerId === null) return false;
  const { threadId } = await loadStanding(post, context);
  return (await loadParticipation(threadId, context)).takesPart;
}

/** Keyed by thread, so that all posts of a thread share one search. */
const loadParticipation = loaderOfPosts<{ readonly takesPart: boolean }>(
  'thread-participation',
  `select exists (
      select from (select thread.id union all (
        select post_id from ${live}.thread_links where thread_id = thread.id order by place desc limit ${limits.participationRepliesMax})) member
      join ${live}.posts on posts.id = member.id
      where posts.author_id = $2
        or exists (select from ${live}.mentions where post_id = posts.id and handle = (select handle from ${live}.users where id = $2) offset 0)
        or exists (select from ${live}.notifications told where (told.recipient, told.place) = ($2, posts.place) offset 0) and ${isInAudience('$2', 'posts')}
    ) as "takesPart"
  from unnest($1::uuid[]) with ordinality as thread (id, number) order by thread.number`,
);
