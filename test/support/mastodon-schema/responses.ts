import * as entities from './entities.ts';
import { boolean, integer, string, type Type } from './notation.ts';

const { account, status } = entities;

/** The body of each route's successful response. A path without a leading slash is below `/api/`. */
const table: readonly (readonly [Type, ...routes: string[]])[] = [
  [account, 'GET v1/accounts/{:id,lookup}'],
  [
    [account],
    'GET v1/{accounts,follow_requests,blocks,suggestions,directory,endorsements}',
    'GET v1/accounts/{search,:id/followers,:id/following,:id/endorsements}',
    'GET v1/statuses/:id/{favourited_by,reblogged_by}',
    'GET {v1/lists,v2/notifications}/:id/accounts',
  ],
  [[entities.mutedAccount], 'GET v1/mutes'],
  [
    entities.credentialAccount,
    'GET v1/accounts/verify_credentials',
    'PATCH v1/accounts/update_credentials',
    'DELETE v1/profile/{avatar,header}',
  ],
  [
    entities.relationship,
    'POST v1/accounts/:id/{follow,unfollow,block,unblock,mute,unmute,note,remove_from_followers}',
    'POST v1/follow_requests/:id/{authorize,reject}',
  ],
  [[entities.relationship], 'GET v1/accounts/relationships'],
  [[{ id: string, accounts: [account] }], 'GET v1/accounts/familiar_followers'],
  [[entities.suggestion], 'GET v2/suggestions'],

  [entities.newStatus, 'POST v1/statuses'],
  [
    status,
    '{GET,PUT,DELETE} v1/statuses/:id',
    'PUT v1/statuses/:id/interaction_policy',
    'POST v1/statuses/:id/{,un}{favourite,reblog,bookmark,pin,mute}',
    'POST v1/statuses/:id/quotes/:id/revoke',
  ],
  [
    [status],
    'GET v1/timelines/{home,public,direct,link,list/:id,tag/:name}',
    'GET v1/{statuses,favourites,bookmarks,trends/statuses,statuses/:id/quotes,accounts/:id/statuses}',
  ],
  [{ ancestors: [status], descendants: [status] }, 'GET v1/statuses/:id/context'],
  [{ async_refresh: { id: string, status: string, result_count: integer } }, 'GET v1_alpha/async_refreshes/:id'],
  [{ id: string, text: string, spoiler_text: string }, 'GET v1/statuses/:id/source'],
  [[entities.statusEdit], 'GET v1/statuses/:id/history'],
  [entities.scheduledStatus, '{GET,PUT} v1/scheduled_statuses/:id'],
  [[entities.scheduledStatus], 'GET v1/scheduled_statuses'],
  [entities.attachment, 'POST {v1,v2}/media', '{GET,PUT} v1/media/:id'],
  [entities.poll, 'GET v1/polls/:id', 'POST v1/polls/:id/votes'],
  [entities.conversation, 'POST v1/conversations/:id/read'],
  [[entities.conversation], 'GET v1/conversations'],

  [entities.tag, 'GET v1/tags/:name', 'POST v1/tags/:name/{follow,unfollow}'],
  [[entities.tag], 'GET v1/{followed_tags,trends,trends/tags}'],
  [{ accounts: [account], statuses: [status], hashtags: [entities.tag] }, 'GET v2/search'],
  [entities.list, 'POST v1/lists', '{GET,PUT} v1/lists/:id'],
  [[entities.list], 'GET v1/{lists,accounts/:id/lists}'],
  [entities.filter, 'POST v2/filters', '{GET,PUT} v2/filters/:id'],
  [[entities.filter], 'GET v2/filters'],
  [entities.keyword, 'POST v2/filters/:id/keywords', '{GET,PUT} v2/filters/keywords/:id'],
  [[entities.keyword], 'GET v2/filters/:id/keywords'],
  [entities.filterV1, 'POST v1/filters', '{GET,PUT} v1/filters/:id'],
  [[entities.filterV1], 'GET v1/filters'],
  [entities.markers, '{GET,POST} v1/markers'],
  [entities.report, 'POST v1/reports'],

  [entities.notification, 'GET v1/notifications/:id'],
  [[entities.notification], 'GET v1/notifications'],
  [entities.groupedNotifications, 'GET v2/notifications{,/:key}'],
  [{ count: integer }, 'GET {v1,v2}/notifications/unread_count'],
  [entities.notificationPolicy, '{GET,PUT,PATCH} v2/notifications/policy'],
  [entities.notificationPolicyV1, '{GET,PUT,PATCH} v1/notifications/policy'],
  [entities.notificationRequest, 'GET v1/notifications/requests/:id'],
  [[entities.notificationRequest], 'GET v1/notifications/requests'],
  [{ merged: boolean }, 'GET v1/notifications/requests/merged'],
  [entities.pushSubscription, '{GET,POST,PUT} v1/push/subscription'],

  [entities.credentialApplication, 'POST v1/apps'],
  [entities.application, 'GET v1/apps/verify_credentials'],
  [entities.token, 'POST /oauth/token', 'POST v1/accounts'],
  [entities.oauthMetadata, 'GET /.well-known/oauth-authorization-server'],
  [entities.instance, 'GET v2/instance'],
  [entities.instanceV1, 'GET v1/instance'],
  [[entities.rule], 'GET v1/instance/rules'],
  [entities.page, 'GET v1/instance/{extended_description,privacy_policy}'],
  [[entities.domainBlock], 'GET v1/instance/domain_blocks'],
  [[string], 'GET v1/{instance/peers,domain_blocks}'],
  [[entities.announcement], 'GET v1/announcements'],
  [[entities.emoji], 'GET v1/custom_emojis'],

  [{ 'posting:default:visibility': string, 'posting:default:sensitive': boolean }, 'GET v1/preferences'],
  // These return an empty object.
  [
    {},
    'DELETE v1/{conversations,filters,lists,media,scheduled_statuses}/:id',
    'DELETE v2/filters{,/keywords}/:id',
    'DELETE v1/push/subscription',
    '{POST,DELETE} v1/{domain_blocks,lists/:id/accounts}',
    'POST v1/announcements/:id/dismiss',
    'POST {v1,v2}/notifications/{clear,:id/dismiss}',
    'POST v1/notifications/requests{,/:id}/{accept,dismiss}',
  ],
];

/** Expands alternatives in braces, as a shell does. */
function expand(pattern: string): string[] {
  const [group, alternatives] = /\{(.*?)\}/.exec(pattern) ?? [];
  return group === undefined ? [pattern] : alternatives!.split(',').flatMap((each) => expand(pattern.replace(group, each)));
}

/** The keys are lines such as `GET /api/v1/statuses/:id`. */
export const responses: ReadonlyMap<string, Type> = new Map(
  table.flatMap(([type, ...routes]) => routes.flatMap(expand).map((line) => [line.replace(/ (?!\/)/, ' /api/'), type] as const)),
);
