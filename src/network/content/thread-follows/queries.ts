import { live } from '../../model/sql/live-schema.ts';

/** An SQL expression: the position from which the user follows the thread, or null if they do not. */
export const followsThreadSince = (user: string, thread: string): string =>
  `(select place from ${live}.followed_threads followed where (followed.user_id, followed.thread_id) = (${user}, ${thread}))`;
