import type { List } from '../../../../../src/projections/pages.ts';
import { hadLeftThread, mayBeHiddenReply } from './thread-rules.ts';
import { hasHidingPatterns } from './filter-queries.ts';
import { live } from '../../../../../src/network/model/sql/live-schema.ts';
import { mergeByPlace } from '../../../../../src/network/model/sql/merge-by-place.ts';
import { hiddenFrom } from '../../../../../src/network/visibility/accounts-sql.ts';
import { isFromWantedActor, oneReader, passesAudience } from './list-sql.ts';
import { channelKinds, storedKinds, type NotificationKind } from '../../../../../src/network/feeds/notifications/notification.ts';
import { hasRequests, selectMentions, selectStored, selectWantedKinds } from './sources-sql.ts';

// PostgreSQL prepares every scan of a plan before it reads a row, and the statement in list-sql.ts has about 200. That takes most of its time,
// although most pages have only likes, reposts, follows, replies and mentions.
//
// This statement reads only those, newest first, and omits the rules that rarely apply. Wherever an omitted source or rule might change the
// page, it returns a row whose kind is null. The caller must then use the full statement. It takes the same parameters.

const { recipient, filter } = oneReader;
const within = 'place < $1 and place > $2';
const wants = (kind: NotificationKind) => `'${kind}' = any(${filter.kinds})`;

const sources = [
  ...storedKinds.map((kind) => `${selectStored(recipient, kind === 'FOLLOW')} and kind = '${kind}' and ${wants(kind)} and ${within}`),
  `${selectMentions(recipient)} and ${wants('MENTION')} and ${within}`,
];

const needsOtherRules = `event.kind not in ('LIKE', 'REPOST', 'FOLLOW') and (${hasHidingPatterns(recipient)} or ${mayBeHiddenReply('event.post_id')})`;

const newestRecord = `(select place from ${live}.record_notifications
  where recipient = ${recipient} and ${wants('RECORD')} and ${within} order by place desc limit 1)`;

const newestOfKinds = (table: string, kinds: readonly NotificationKind[]) =>
  `(select place from (${selectWantedKinds(table, kinds, { recipient, filter, within, order: 'desc' })}) other order by place desc limit 1)`;

/** These sources are merged on read, so they could have a row anywhere. */
const hasMergedSources = `${hasRequests(recipient)}
  or ${wants('POST')} and exists (select from ${live}.follow_options where follower = ${recipient} and option = 'notify' offset 0)
  or ${wants('CHANNEL_REQUEST')} and exists (
    select from ${live}.channel_managers own where user_id = ${recipient} and ${hasRequests('own.channel_id')} offset 0)`;

const newestOfOtherSources = `case when ${hasMergedSources} then $1 else greatest(${newestOfKinds('post_news', ['EDIT', 'POLL'])},
  ${newestOfKinds('channel_notifications', channelKinds)}, ${newestRecord}) end`;

export const shortNotificationList: List = {
  name: 'common notifications',
  schema: live,
  with: `${hiddenFrom(recipient)},`,
  pageOfAnySize: (_, limit) => `
    (select place, case when not (${needsOtherRules}) then kind end as kind, actor, post_id, notified_at
      from (${mergeByPlace(sources, 'desc')}) event
      where (${isFromWantedActor(oneReader)} and (event.kind = 'FOLLOW'
        or ${passesAudience(recipient)} and not ${hadLeftThread(recipient, 'event.post_id', 'event.place')})) is true
      order by place desc limit ${limit})
    union all
    select place, null, ${recipient}, null, null from (select ${newestOfOtherSources} as place offset 0) other where place is not null
    order by place desc limit ${limit}`,
};
