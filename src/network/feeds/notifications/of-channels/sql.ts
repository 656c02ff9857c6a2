import { isValidInvitation } from '../../../visibility/invitations-sql.ts';
import { wasSmallCommunity } from '../../../instance/small-community/table.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { doesFollow, haveBlock, isInactive, type UserSql } from '../../../visibility/accounts-sql.ts';
import { channelKinds, moderationKinds } from '../notification.ts';
import { forEachKind, type Source } from '../source.ts';
import { unknownChannelName } from '../../../model/values/channel.ts';
import { possibleDepartures } from '../../../content/channels/former-name.ts';
import { limits } from '../../../../config/limits.ts';
import { canViewPost } from '../../../visibility/sql.ts';

/** Selects the user's invitation as `open`, if it can be accepted. */
export const selectInvitation = (channel: string, user: string): string =>
  `select from ${live}.channel_invitations open where (open.channel_id, open.user_id) = (${channel}, ${user}) and ${isValidInvitation('open')}`;

const storedChannelKinds = [...channelKinds.filter((kind) => kind !== 'CHANNEL_REQUEST'), ...moderationKinds];

/** A block would hide the notification, so whoever blocks a link's creator could join unnoticed. They stay unnamed instead. */
const shownActor = (recipient: UserSql): string =>
  `case when kind = 'JOINED_BY_LINK' and ${haveBlock(recipient, 'channel_notifications.actor')} then recipient else actor end`;

/** The condition on the kind selects the partial index. */
const selectNotices = (
  recipient: UserSql,
  actor = 'actor',
): string => `select place, kind, ${actor} as actor, null::uuid as post_id, notified_at, channel_id, about, reason
  from ${live}.channel_notifications where recipient = ${recipient} and kind <> 'CHANNEL_REQUEST'`;

const removal = `case when event.kind in ('CHANNEL_POST_REMOVED', 'POST_REMOVED')
  then json_build_object('postId', event.about, 'reason', event.reason) end`;

export const channelSource: Source = {
  kinds: storedChannelKinds,
  hasRows: ({ recipient }) => `exists (${selectNotices(recipient)})`,
  rows: (scope) => forEachKind(scope, storedChannelKinds, selectNotices(scope.recipient, shownActor(scope.recipient))),
  isValid: ({ recipient }) => `not ${isInactive('event.channel_id')} and (event.kind <> 'CHANNEL_INVITATION' or exists (
    ${selectInvitation('event.channel_id', recipient)} and coalesce(open.invited_by, open.user_id) = event.actor offset 0))
    and (event.kind <> 'POST_RESTORED' or exists (select from ${live}.posts post where post.id = event.about and ${canViewPost(recipient, 'post')} offset 0))`,
  details: ({ recipient }) => `case event.kind when 'POST_RESTORED' then ${restorationSql(recipient)}
    when 'POST_REMOVED' then json_build_object('removal', ${removal})
    else ${channelNoticeSql(recipient, 'event.channel_id', removal)} end`,
};

/** The post is among the details, so that its author is told even if they have muted its thread or left its channel. */
const restorationSql = (recipient: UserSql): string => `json_build_object('postId', event.about, 'isQuiet',
  (select notified_at > event.notified_at - ${limits.restorationAlertGapMs} from (${selectNotices(recipient)}) earlier
    where kind = 'POST_RESTORED' and place < event.place order by place desc limit 1) is true)`;

/** The `Details` of the notification `event`, which is about the given channel. */
export function channelNoticeSql(recipient: UserSql, channel: string, removalJson = 'null'): string {
  const isQuiet = `event.kind = 'CHANNEL_INVITATION' and event.actor <> ${recipient} and not ${doesFollow(recipient, 'event.actor')}
    and not ${wasSmallCommunity(live, 'event.place', 'event.place')}`;
  // Pushes, digests and the feed may be built after a renaming, and cannot look up the name that an outsider knew, as `getShownName` does.
  const revealsName = `event.kind <> 'CHANNEL_INVITATION' and access = 'INVITATION' and not ${doesFollow(recipient, 'channels.id')}
    and exists (select from ${live}.profile_changes change where change.user_id = channels.id and field = 'name' and change.place >
      (${possibleDepartures('channels.id', recipient)} order by ended.place limit 1) offset 0)`;
  const name = `(select case when ${revealsName} then '${unknownChannelName}' else name end from ${live}.channels where id = ${channel})`;
  return `json_build_object('channel', json_build_object('id', ${channel}, 'name', ${name}), 'removal', ${removalJson}, 'isQuiet', ${isQuiet})`;
}
