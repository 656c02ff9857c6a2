import { limits } from '../../../config/limits.ts';
import { live } from '../../model/sql/live-schema.ts';
import { isInAudience } from '../../visibility/sql.ts';
import { createPostLoader } from '../../model/loaders/post-loader.ts';

/** Loads whether the viewer participates in a thread. The key is the thread id, so that all posts of a thread share one query. */
export const loadParticipation = createPostLoader<{ readonly takesPart: boolean }>(
  'thread-participation',
  `select exists (
      select from (select thread.id union all (
        select post_id from ${live}.thread_links where thread_id = thread.id order by place desc limit ${limits.participationRepliesMax})) member
      join ${live}.posts on posts.id = member.id
      where posts.author_id = $2
        or (exists (select from ${live}.mentions where post_id = posts.id and user_key = (select user_key from ${live}.users where id = $2) offset 0)
        or exists (select from ${live}.notifications notified where (notified.place, notified.recipient) = (posts.place, $2)
          and kind not in ('FOLLOW', 'LIKE', 'REPOST') offset 0)) and ${isInAudience('$2', 'posts')}
    ) as "takesPart"
  from unnest($1::uuid[]) with ordinality as thread (id, number) order by thread.number`,
);
