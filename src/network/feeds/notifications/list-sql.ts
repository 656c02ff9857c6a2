import type { List } from '../../../projections/pages.ts';
import {
  blocksDomainOf,
  doesFollow,
  hiddenFrom,
  isMutedOrBlocked,
  isInactive,
  isLimited,
  type UserSql,
} from '../../visibility/accounts-sql.ts';
import { live } from '../../model/live-schema.ts';
import { isNotificationSuppressed } from '../../content/threads/rules.ts';
import { hasMutedWord } from '../../graph/filters/queries.ts';
import { hasRequested } from '../../graph/follow-requests/queries.ts';
import { isInAudience, isMeantFor } from '../../visibility/sql.ts';
import { hasChosen } from '../../identity/privacy/table.ts';
import { isRenewedRequest } from './repeated-requests.ts';
import { isAboutActorsPost } from './table.ts';
import type { NotificationList } from './notification.ts';
import { newPostsFor } from './new-posts.ts';
import { hasAcceptedSender } from './accepted-senders.ts';

/** An SQL condition: notifications from `actor` belong in this list. A limited account only notifies its own followers. */
function belongsInList(list: NotificationList, recipient: UserSql, actor: UserSql): string {
  const isAccepted = hasAcceptedSender(recipient, actor);
  if (list === 'STRANGERS') return `not (${doesFollow(recipient, actor)} or ${isAccepted} or ${isLimited(actor)})`;
  return `(not ((${hasChosen(recipient, 'strangersApart')} and not ${isAccepted}) or ${isLimited(actor)}) or ${doesFollow(recipient, actor)})`;
}

/** Selects a user's notifications, including mentions. `hides` returns the SQL condition for a user who is hidden from the recipient. */
export const notificationsSql = (
  list: NotificationList,
  recipient: UserSql,
  hides: (other: UserSql) => string,
  condition: string,
  exceptGroups?: string,
): string => `
  select * from (
    (select place, case when kind = 'FOLLOW' and ${hasRequested('notifications.actor', recipient)} then 'FOLLOW_REQUEST' else kind end as kind,
        actor, case kind when 'FOLLOW' then null else about end as post_id, notified_at from ${live}.notifications
      where recipient = ${recipient} and not undone and not ${hides('notifications.actor')}
        and ${belongsInList(list, recipient, 'notifications.actor')} ${list === 'MENTIONS' ? `and ${isAboutActorsPost}` : ''}
        and (kind <> 'FOLLOW' or not exists (select from ${live}.follow_requests request
          where (request.follower, request.followee) = (notifications.actor, ${recipient}) and ${isRenewedRequest} offset 0))
        ${exceptGroups ? `and kind || '-' || about <> all(${exceptGroups}::text[])` : ''}
        and (not ${isAboutActorsPost} or (select ${isInAudience(recipient, 'notified')} from ${live}.posts notified where notified.id = notifications.about) is not false)
        and not (${isAboutActorsPost} and ${hasMutedWord(recipient, 'notifications.about')})
        and not ${isNotificationSuppressed(recipient, 'notifications.kind', 'notifications.about', 'notifications.place')} and ${condition})
    union all
    (select mentions.place, 'MENTION', posts.author_id, posts.id,
        coalesce((select edited_at from ${live}.post_edits where post_edits.place = mentions.place), posts.created_at)
      from (select place, post_id from ${live}.mentions
        where handle = (select handle from ${live}.users where id = ${recipient}) and not silent
          and not exists (select from ${live}.notifications quoted where (quoted.recipient, quoted.place) = (${recipient}, mentions.place) offset 0)
          -- Skip self-mentions. A reply to the recipient that also mentions them counts only as a reply.
          and exists (select from ${live}.posts where posts.id = post_id and author_id <> ${recipient}
            and parent_author_id is distinct from ${recipient} and not ${hides('posts.author_id')}
            and ${belongsInList(list, recipient, 'posts.author_id')} and not ${hasMutedWord(recipient, 'posts.id')}
            and not ${isNotificationSuppressed(recipient, "'MENTION'", 'posts.id', 'mentions.place')})
          and ${condition}) mentions
      join ${live}.posts on posts.id = mentions.post_id)
    ${list === 'MENTIONS' ? '' : `union all (${renewedRequests(list, recipient, hides, condition)})`}
    ${list === 'ALL' ? `union all (${postUpdatesFor(recipient, hides)} and ${condition})` : ''}
    ${list === 'ALL' ? `union all (${newPostsFor(recipient, hides, condition)})` : ''}
  ) events where ${condition}`;

/**
 * Notifications about edits and ended polls. They are never filtered as coming from strangers, because the recipient interacted with the
 * post. There is one per post and kind, plus one for each rewording of a poll. An edit that mentions the recipient counts as a mention
 * instead.
 */
const postUpdatesFor = (recipient: UserSql, hides: (other: UserSql) => string): string => `
  select place, kind, actor, post_id, notified_at from ${live}.post_news news
  where news.recipient = ${recipient} and not ${hides('news.actor')} and not ${hasMutedWord(recipient, 'news.post_id')}
    and (select ${isMeantFor(recipient)} from ${live}.posts where posts.id = news.post_id)
    and not exists (select from ${live}.post_news first where (first.post_id, first.recipient, first.kind) = (news.post_id, news.recipient, news.kind)
      and (first.place, first.cause) < (news.place, news.cause) and news.cause not like '#%' offset 0)
    and not exists (select from ${live}.mentions join ${live}.users using (handle)
      where (mentions.post_id, mentions.place, users.id) = (news.post_id, news.place, news.recipient) offset 0)`;

/**
 * Renewed requests are rare, so a search for a page of them would read all requests. First requests are in the same list at the same
 * position, so they count toward the limit in `condition` before they are left out.
 */
const renewedRequests = (list: NotificationList, recipient: UserSql, hides: (other: UserSql) => string, condition: string): string => `
  select place, 'FOLLOW_REQUEST', follower, null::uuid, followed_at from (
    select * from ${live}.follow_requests request
    where request.followee = ${recipient} and not ${hides('request.follower')} and ${belongsInList(list, recipient, 'request.follower')}
      and (exists (select from ${live}.notifications first
          where (first.recipient, first.place) = (request.followee, request.place) and not first.undone offset 0)
        or ${isRenewedRequest})
      and ${condition}
  ) request where ${isRenewedRequest}`;

/** `$3` is the recipient. */
export const notificationList = (list: NotificationList, exceptGroups?: '$4'): List => ({
  name: `notifications ${list}`,
  schema: live,
  with: `${hiddenFrom('$3')},`,
  entries: (condition) =>
    notificationsSql(
      list,
      '$3',
      (other) => `(${isMutedOrBlocked(other)} or ${isInactive(other)} or ${blocksDomainOf('$3', other)})`,
      condition,
      exceptGroups,
    ),
});
