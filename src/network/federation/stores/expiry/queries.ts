import type { UserId } from '../../../../events/ids.ts';
import type { Queryable } from '../../../../projections/postgres/database.ts';
import { live } from '../../../model/sql/live-schema.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import { isInactive } from '../../../visibility/accounts-sql.ts';

// Both scans return a fixed number of rows, whether or not they are due, so that a statement stays short however much is kept. `$1` is the
// cutoff time.

export interface Scanned {
  /** The last row's value continues the scan. */
  readonly place: string;
  readonly userId: UserId;
  readonly isDue: boolean;
}

const rowsPerScan = 100;

/** `offset 0` keeps the subquery an index lookup. */
const has = (table: string, condition: string): string => `exists (select from ${live}.${table} where ${condition} offset 0)`;
const isLocalUser = (user: string): string => has('users', `users.id = ${user} and host is null`);
const isLocalOrRecent = (post: string): string =>
  `(${has('posts other', `other.id = ${post}`)} and not ${has('remote_objects other', `other.id = ${post} and other.arrived_at < $1`)})`;

const reasonsToKeepPost = [
  'thread in (select thread from kept_threads)',
  // A parent that arrived after its reply can belong to another thread.
  has('replies', `parent_id = post.id and ${isLocalOrRecent('replies.post_id')}`),
  isLocalUser('post.parent_author_id'),
  has('mentions', `post_id = post.id and strpos(user_key, '@') = 0`),
  has('quotes', `quotes.quoted_id = post.id`),
  has('quotes', `post_id = post.id and ${isLocalUser('quoted_author_id')}`),
  ...['likes', 'bookmarks', 'votes'].map((table) => has(table, `post_id = post.id and ${isLocalUser('user_id')}`)),
  has('reposts', `post_id = post.id and (reacted_at >= $1 or ${isLocalUser('user_id')})`),
  has('pins', `user_id = post.author_id and post_id = post.id and ${has('follows', 'followee = post.author_id')}`),
  has('reports', 'user_id = post.author_id and (post_id = post.id or closed_at is null)'),
  'post.id in (select id from referenced)',
];

/** Reads the remote posts that arrived before `cutoff`, oldest first. */
export function scanOldPosts(db: Queryable, cutoff: number, after: string): Promise<readonly (Scanned & { readonly postId: PostId })[]> {
  return db.query({
    text: `with old as materialized (
        select id, page.author_id, parent_author_id, page.place, coalesce((select thread_id from ${live}.thread_links where post_id = id), id) as thread
        from (select id, author_id, parent_author_id, place from ${live}.posts
          where remote is not null and place > $2 order by place limit ${rowsPerScan}) page
        join ${live}.remote_objects using (id) where arrived_at < $1),
      kept_threads as materialized (select thread from (select distinct thread from old offset 0) threads
        where ${isLocalOrRecent('thread')} or ${has('thread_links', `thread_id = thread and ${isLocalOrRecent('thread_links.post_id')}`)}),
      referenced as materialized (select id from old
        where id in (select post_id from ${live}.records union all select parent_id from ${live}.scheduled_posts))
      select place, id as "postId", author_id as "userId", not (${reasonsToKeepPost.join(' or ')}) as "isDue" from old post order by place`,
    values: [cutoff, after],
  });
}

const referencesToUser = {
  users: ['moved_to'],
  posts: ['author_id'],
  follows: ['follower', 'followee'],
  follow_requests: ['follower', 'followee'],
  likes: ['user_id'],
  reposts: ['user_id'],
  conversations: ['user_id'],
  blocks: ['blocked'],
  list_members: ['member_id'],
  private_notes: ['other_id'],
  reports: ['user_id', 'reporter_id'],
};

const reasonsToKeepProfile = [
  'changed_at >= $1',
  // A suspended account accepts no profile change.
  isInactive('account.id'),
  ...Object.entries(referencesToUser).flatMap(([table, columns]) => columns.map((column) => has(table, `${column} = account.id`))),
];

/** Reads the remote accounts whose profile has not expired. */
export function scanProfiles(db: Queryable, cutoff: number, after: string): Promise<readonly Scanned[]> {
  return db.query({
    text: `select place, id as "userId", not (${reasonsToKeepProfile.join(' or ')}) as "isDue"
      from (select user_id as id, place, changed_at from ${live}.remote_actors
        where keys <> '[]' and place > $2 order by place limit ${rowsPerScan}) account order by place`,
    values: [cutoff, after],
  });
}

export async function hasExpired(db: Queryable, postId: PostId): Promise<boolean> {
  return (
    (await db.query({ name: 'post-has-expired', text: `select from ${live}.expired_posts where id = $1`, values: [postId] })).length > 0
  );
}
