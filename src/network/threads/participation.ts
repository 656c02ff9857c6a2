import { live } from '../live-schema.ts';
import { isInside } from '../posts/may-see.ts';
import { threadOf } from './rules.ts';
import { loaderOfPosts } from './standing.ts';

/** Finds out whether the viewer wrote a post in a thread, or was mentioned in or notified about one. */
export const loadParticipation = loaderOfPosts<{ readonly takesPart: boolean }>(
  'thread-participation',
  `select $2::uuid is not null and exists (
      select from (select thread.id union all select post_id from ${live}.thread_links where thread_id = thread.id) member
      join ${live}.posts on posts.id = member.id
      where posts.author_id = $2
        or exists (select from ${live}.mentions where post_id = posts.id and handle = (select handle from ${live}.users where id = $2) offset 0)
        or exists (select from ${live}.notifications told where (told.recipient, told.place) = ($2, posts.place) offset 0) and ${isInside('$2', 'posts')}
    ) as "takesPart"
  from unnest($1::uuid[]) with ordinality as wanted (id, number) cross join lateral (select ${threadOf('wanted.id')} as id offset 0) thread
  order by wanted.number`,
);
