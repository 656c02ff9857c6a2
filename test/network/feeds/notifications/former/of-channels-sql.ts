import type { Order } from '../../../../../src/projections/pages.ts';
import { isValidInvitation } from '../../../../../src/network/visibility/invitations-sql.ts';
import { wasSmallCommunity } from '../../../../../src/network/instance/small-community/table.ts';
import { live } from '../../../../../src/network/model/sql/live-schema.ts';
import { doesFollow, isInactive, isLimited, type UserSql } from '../../../../../src/network/visibility/accounts-sql.ts';
import { channelKinds } from '../../../../../src/network/feeds/notifications/notification.ts';
import { selectWantedKinds, type SourceScope } from './sources-sql.ts';
import { unknownChannelName } from '../../../../../src/network/model/values/channel.ts';
import { possibleDepartures } from '../../../../../src/network/content/channels/former-name.ts';

const selectInvitation = (channel: string, user: string): string =>
  `select from ${live}.channel_invitations open where (open.channel_id, open.user_id) = (${channel}, ${user}) and ${isValidInvitation('open')}`;

const storedChannelKinds = channelKinds.filter((kind) => kind !== 'CHANNEL_REQUEST');

/** A source like those in sources-sql.ts. */
export const selectChannelNotifications = (scope: SourceScope): string => `
  select place, kind, actor, null::uuid, notified_at, not ${isInactive('notice.channel_id')} and (kind <> 'CHANNEL_INVITATION' or exists (
    ${selectInvitation('notice.channel_id', 'notice.recipient')} and coalesce(open.invited_by, open.user_id) = notice.actor offset 0)), false
  from (${selectWantedKinds('channel_notifications', storedChannelKinds, scope)}) notice`;

/**
 * An SQL condition on the row `request`: it is the user's first, or the first since they were last a member. Asking again and again therefore
 * pesters nobody. Each repeated follow comes with an unfollow, and that of a former member is not a repetition.
 */
const isFirstRequest = `(select not exists (select from ${live}.unfollows
    where (unfollows.follower, unfollows.followee) = (request.follower, request.followee) and unfollows.place > coalesce(joined.place, 0)
    offset (joined.place is not null)::int)
  from (select (select place from ${live}.acceptances yes where (yes.followee, yes.follower) = (request.followee, request.follower)) offset 0) joined)`;

/**
 * The pending requests to the recipient's channels. They are merged on read, so a request costs no row for each manager. Accepting an
 * invitation and migrating a member pass through a request too, which is left out.
 */
export const requestsFor = (
  recipient: UserSql,
  hides: (other: UserSql) => string,
  condition: string,
  order: Order,
  limit: string,
): string => `
  select nearest.* from (select channel_id from ${live}.channel_managers own
    where user_id = ${recipient} and ${isInactive('own.channel_id')} is not true offset 0) managed
  cross join lateral (
    select place, 'CHANNEL_REQUEST'::text, follower, null::uuid, followed_at from ${live}.follow_requests request
    where followee = managed.channel_id and ${condition} and (migrated is null and follower <> ${recipient} and not ${hides('request.follower')}
      and (not ${isLimited('request.follower')} or ${doesFollow(recipient, 'request.follower')}) and ${isFirstRequest}
      and not exists (${selectInvitation('request.followee', 'request.follower')} offset 0)) is true
    order by place ${order} limit ${limit}) nearest`;

/** The `ChannelNotice` of the notification `page`, or null. */
export function channelNoticeSql(recipient: UserSql): string {
  const isQuiet = `page.kind = 'CHANNEL_INVITATION' and page.actor <> ${recipient} and not ${doesFollow(recipient, 'page.actor')}
    and not ${wasSmallCommunity(live, 'page.place', 'page.place')}`;
  // Pushes, digests and the feed may be built after a renaming, and cannot look up the name that an outsider knew, as `getShownName` does.
  const revealsName = `page.kind <> 'CHANNEL_INVITATION' and access = 'INVITATION' and not ${doesFollow(recipient, 'channels.id')}
    and exists (select from ${live}.profile_changes change where change.user_id = channels.id and field = 'name' and change.place >
      (${possibleDepartures('channels.id', recipient)} order by ended.place limit 1) offset 0)`;
  const name = `(select case when ${revealsName} then '${unknownChannelName}' else name end from ${live}.channels where id = channel_id)`;
  return `case when starts_with(page.kind, 'CHANNEL_') then (
    select json_build_object('id', channel_id, 'name', ${name}, 'isQuiet', ${isQuiet},
      'removal', case page.kind when 'CHANNEL_POST_REMOVED' then json_build_object('postId', about, 'reason', reason) end)
    from (select channel_id, about, reason from ${live}.channel_notifications notice
        where (notice.recipient, notice.kind, notice.place) = (${recipient}, page.kind, page.place) and notice.kind <> 'CHANNEL_REQUEST'
      union all select followee, null, null from ${live}.follow_requests where (follower, follow_requests.place) = (page.actor, page.place)
      limit 1) found) end`;
}
