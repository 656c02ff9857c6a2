import { everyoneTag } from '../../../../text/tags.ts';
import { selectHiddenRepostersAndChannels } from '../../../graph/follow-options/queries.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { isChannel } from '../../../model/values/channel.ts';
import type { UserSql } from '../../../visibility/accounts-sql.ts';
import { isInAnyChannel } from '../../../visibility/timelines-sql.ts';
import { accessKeySql, accessKeysOf } from '../../timelines/access-keys.ts';

// `popular_posts` files a post under each list that it is in. The name of a list is
//
// - the id of a post, for its direct replies,
// - the id of a user or a channel, for the threads on their page,
// - the key of a tag or `*`, for the site's public threads, or
// - an access key followed by a tag's key, `*` or a user's id, for the threads in channels.
//
// A list only narrows a query, so each post that is found must still pass `isShownInFeed`.

const tagsAndEveryone = `string_to_array(posts.tag_keys, ' ') || '${everyoneTag}'::text`;

/** An SQL array of the lists of the row `posts`. */
export const listsOfPost = `case
  when posts.in_reply_to is not null then array[posts.in_reply_to::text]
  when posts.parent_unavailable then '{}'
  when ${isInAnyChannel} then posts.channel_id::text || array(
    select ${accessKeySql('posts')} || name from unnest(${tagsAndEveryone} || posts.author_id::text) name
    where posts.in_open_channel or name <> '${everyoneTag}')
  when posts.unlisted or posts.remote is not null or (posts.history and posts.migrated_id is null) then array[posts.author_id::text]
  else ${tagsAndEveryone} || posts.author_id::text end`;

/** Selects the list `name`, and if `includesChannels` is true, its counterparts in the channels that the viewer may be able to read. */
export const selectLists = (viewer: UserSql, name: string, includesChannels: string): string =>
  `select ${name} union all select access_key::text || ${name} from unnest(${accessKeysOf(viewer)}) access_key where ${includesChannels}`;

/** Selects the lists whose threads are in the viewer's home timeline. */
export const selectHomeLists = (viewer: UserSql): string => `select ${viewer}::text
  union all select followee::text from ${live}.follows where follower = ${viewer}
    and not (${isChannel('followee')} and followee in (${selectHiddenRepostersAndChannels(viewer)}))
  union all select tag from ${live}.followed_tags where user_id = ${viewer}`;
