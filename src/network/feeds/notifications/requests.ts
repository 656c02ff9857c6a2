import { live } from '../../model/sql/live-schema.ts';
import { isInactive } from '../../visibility/accounts-sql.ts';
import { channelNoticeSql, selectInvitation } from './of-channels/sql.ts';
import type { Source } from './source.ts';

// The notification of a request to follow a user or to join a channel is the pending request itself. A request therefore costs no row for each
// manager, and its notification ends with it. `notificationOfRequest` decides its position.

const selectRequests = (kind: string, followee: string): string =>
  `select notified_place as place, '${kind}'::text as kind, follower as actor, null::uuid as post_id, notified_at, followee
    from ${live}.follow_requests where followee = ${followee}`;

export const followRequestSource: Source = {
  kinds: ['FOLLOW_REQUEST'],
  hasRows: ({ recipient }) => `exists (${selectRequests('FOLLOW_REQUEST', recipient)})`,
  rows: ({ recipient }) => selectRequests('FOLLOW_REQUEST', recipient),
};

export const channelRequestSource: Source = {
  kinds: ['CHANNEL_REQUEST'],
  hasRows: ({ recipient }) => `exists (select from ${live}.channel_managers own
    where user_id = ${recipient} and exists (${selectRequests('CHANNEL_REQUEST', 'own.channel_id')} offset 0))`,
  rows: ({ recipient, nearest }) => `
    select found.* from ${live}.channel_managers own cross join lateral ${nearest(selectRequests('CHANNEL_REQUEST', 'own.channel_id'))} found
    where own.user_id = ${recipient} and ${isInactive('own.channel_id')} is not true`,
  // Accepting an invitation passes through a request too.
  isValid: ({ recipient }) => `event.actor <> ${recipient} and not exists (${selectInvitation('event.followee', 'event.actor')} offset 0)`,
  details: ({ recipient }) => channelNoticeSql(recipient, 'event.followee'),
};
