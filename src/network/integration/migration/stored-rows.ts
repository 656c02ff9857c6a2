import { externalIdSql } from '../../content/posts/tables.ts';
import { live } from '../../model/sql/live-schema.ts';
import { isChannel } from '../../model/values/channel.ts';
import { deletedAsOf, isGone } from './deletions/table.ts';
import { postIdMark, type RowType } from './rows/types.ts';

const accounts = `(select user_id as id, external_id, ${isChannel('user_id')} as is_channel from ${live}.external_users link
  where external_id is not null and ${deletedAsOf('link.user_id')} is null)`;

const selectPosts = (table: string): string => `select id, author_id, channel_id, ${externalIdSql} as external_id from ${table} posts
  where ${externalIdSql} is not null and not ${isGone('posts.author_id')} and not ${isGone('posts.channel_id')}`;

/** A product need not keep a post that was removed in Starling, but one that its own row has removed still needs a row. */
const posts = `(${selectPosts(`${live}.posts`)}
  union all ${selectPosts(`${live}.hidden_posts`)} and not exists (select from ${live}.removal_changes where post_id = posts.id)
    and ${deletedAsOf('posts.id')} is null)`;

/** Joins `one` and `other` to two columns of a table. */
const pairsIn = (table: string, one: string, other: string, others = accounts): string =>
  `${live}.${table} pair join ${accounts} one on one.id = pair.${one} join ${others} other on other.id = pair.${other}`;

const follows = pairsIn('follows', 'follower', 'followee');
const blocks = pairsIn('blocks', 'blocker', 'blocked');
const selectReactions = (table: string): string =>
  `select one.external_id as "user", other.external_id as post from ${pairsIn(table, 'user_id', 'post_id', posts)}`;

const externalIdOf = (column: string): string => `(select external_id from ${live}.external_users where user_id = ${column})`;

/**
 * For each type, selects everything in Starling that a row could be about, with the fields that identify such a row. A membership also
 * has its role, and a post its author and channel.
 */
export const storedRowsSql: Readonly<Record<RowType, string>> = {
  user: `select external_id as id from ${accounts} account where not is_channel`,
  channel: `select external_id as id from ${accounts} account where is_channel`,
  block: `select one.external_id as blocker, other.external_id as blocked from ${blocks} where not one.is_channel`,
  follow: `select one.external_id as follower, other.external_id as followee from ${follows} where not other.is_channel`,
  membership: `select one.external_id as "user", other.external_id as channel,
      case when exists (select from ${live}.channel_managers where (user_id, channel_id) = (one.id, other.id)) then 'MANAGER' else 'MEMBER' end as role
    from ${follows} where other.is_channel
    union all select other.external_id, one.external_id, 'BANNED' from ${blocks} where one.is_channel`,
  post: `select external_id as id, ${externalIdOf('post.author_id')} as author, ${externalIdOf('post.channel_id')} as channel from ${posts} post`,
  repost: selectReactions('reposts'),
  like: selectReactions('likes'),
  record: `select account.external_id as "user", collection, coalesce(replace(key, post_id::text, '${postIdMark}'), key) as key, post.external_id as post
    from ${live}.records join ${accounts} account on account.id = user_id left join ${posts} post on post.id = post_id
    where post_id is null or post.id is not null`,
};
