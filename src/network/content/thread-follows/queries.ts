import { createPostLoader } from '../../model/loaders/post-loader.ts';
import { live } from '../../model/sql/live-schema.ts';
import { hasMutedThread, threadOf } from '../threads/rules.ts';

/** An SQL expression: the position from which the user follows the thread, or null if they do not. */
export const followsThreadSince = (user: string, thread: string): string =>
  `(select place from ${live}.followed_threads followed where (followed.user_id, followed.thread_id) = (${user}, ${thread}))`;

export const loadThreadFollow = createPostLoader<{ readonly follows: boolean }>(
  'thread-follows',
  `select ${followsThreadSince('$2::uuid', 'thread.id')} is not null and not ${hasMutedThread('$2::uuid', 'thread.id')} as follows
  from unnest($1::uuid[]) with ordinality as wanted (id, number) cross join lateral (select ${threadOf('wanted.id')} as id offset 0) thread
  order by wanted.number`,
);
