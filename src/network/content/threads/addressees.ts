import { userIdOf, type UserId } from '../../../events/ids.ts';
import type { AccountKey } from '../../../platform/handle.ts';
import { limits } from '../../../config/limits.ts';
import { isBlocked } from '../../visibility/accounts-sql.ts';
import type { Context } from '../../model/context.ts';
import { live } from '../../model/sql/live-schema.ts';
import { isInAudience } from '../../visibility/sql.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import { createPostLoader } from '../../model/loaders/post-loader.ts';
import { mentionedKeys, type PostDetails } from '../posts/details.ts';
import { handlesIn } from '../../../text/addresses.ts';
import { longestPostText } from '../posts/text-rules.ts';
import { keyOfName } from '../../model/values/resolved-names.ts';

// Everyone who was notified about a post is also notified about replies to it. Users who left the thread stay listed, so that leaving is private.

/** If there are too many participants, the authors of this many nearest ancestors take priority. */
const priorityAncestorsMax = 40;

const loadNotified = createPostLoader<{ readonly ids: readonly UserId[] }>(
  'thread-addressees',
  `select array(
    with recursive speakers (id, parent_id, number) as (
      select parent_author_id, in_reply_to, 1 from ${live}.posts where id = wanted.id and in_reply_to is not null
      union all
      select next.*, number + 1 from speakers
        cross join lateral (select parent_author_id, in_reply_to from ${live}.posts where id = speakers.parent_id limit 1) next
        where number < ${priorityAncestorsMax})
    select notified.id::text from (
      select id, 0 as rank from speakers where number = 1
      union all select unnest(array_remove(participants::uuid[] || quoted_author_id, null)), 0
        from ${live}.reply_addressees where post_id = wanted.id
      union all select users.id, mentions.number + 1 from ${live}.mentions join ${live}.users using (user_key) where post_id = wanted.id
    ) notified where not ${isBlocked('$2::uuid', 'notified.id')}
    group by notified.id order by (select min(number) from speakers where speakers.id = notified.id), min(rank), notified.id) as ids
  from unnest($1::uuid[]) with ordinality as wanted (id, at) order by at`,
);

/** The users whom the viewer's reply would notify, besides the post's author. */
export async function findOtherParticipants(post: PostRow, context: Context): Promise<UserId[]> {
  const { id, author, inReplyTo } = post;
  if (inReplyTo === null && mentionedKeys(post).length === 0) return [];
  const { ids } = await loadNotified(id, context);
  return ids.filter((user) => user !== author.id && user !== context.viewerId).slice(0, limits.addresseesMax);
}

export interface Mentioning extends Pick<PostDetails, 'resolvedNames'> {
  readonly text: string;
  /** As in `PostDetails`. */
  readonly mentions?: readonly string[] | undefined;
}

/** Returns the users for `details.to` of a new reply. It omits mentioned users, because the mention already notifies them. */
export async function findReplyAddressees(
  parent: PostRow,
  { text, mentions, resolvedNames }: Mentioning,
  without: readonly string[],
  context: Context,
): Promise<UserId[]> {
  const { namespace } = context.services;
  const others = await findOtherParticipants(parent, context);
  if (others.length === 0 || text.length > longestPostText) return [];
  const keys = (mentions as readonly AccountKey[] | undefined) ?? handlesIn(text).flatMap((name) => keyOfName(name, resolvedNames) ?? []);
  const mentioned = keys.map((key) => userIdOf(key, namespace));
  return others.filter((user) => !mentioned.includes(user) && !without.includes(user));
}

/** Loads `details.to` of an existing post, without users who are outside its audience or have a block with the viewer. */
export const loadAddressees = createPostLoader<{ readonly ids: readonly UserId[] }>(
  'addressees',
  `select array(select addressee.id::text
    from ${live}.reply_addressees join ${live}.posts on posts.id = post_id, unnest(participants::uuid[]) as addressee (id)
    where post_id = wanted.id and ${isInAudience('addressee.id', 'posts')} and not ${isBlocked('$2::uuid', 'addressee.id')}
    order by addressee.id) as ids
  from unnest($1::uuid[]) with ordinality as wanted (id, number) order by number`,
);
