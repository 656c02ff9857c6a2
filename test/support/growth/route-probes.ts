import { listShare } from './collections.ts';
import { route, routePages, type Probe } from './probe.ts';

/** Returns a probe's name, user and path. `id` fills the route's parameter. */
function request(name: string, user: string, id = ''): [string, string, string] {
  return [name.replace('?', ', '), user, name.split(',')[0]!.replace(/:\w+/, id)];
}

const v1 = (name: string, user: string, id?: string) => request(`/api/v1/${name}`, user, `<mastodon.${id}>`);

export const routeProbes: readonly Probe[] = [
  routePages(...v1('timelines/home', 'reader')),
  routePages(...v1('timelines/home, many followees', 'friend'), { caches: true }),
  routePages(...v1('timelines/public', 'reader')),
  routePages(...request('/api/v1/timelines/tag/:name', 'reader', 'birds')),
  routePages(...v1('timelines/list/:id', 'friend', 'list'), { share: listShare, caches: true }),
  routePages(...v1('favourites', 'reader')),
  routePages(...v1('bookmarks', 'reader')),
  routePages(...request('/api/v2/search?type=statuses&q=sunrise', 'reader'), { share: 0 }),
  route(...request('/api/v1/tags/:name', 'reader', 'birds')),

  route(...v1('directory?order=new', 'reader')),
  route(...v1('accounts/:id', 'reader', 'star')),
  route(...v1('accounts?id[]=:id', 'reader', 'star')),
  route(...v1('accounts/lookup?acct=star', 'reader')),
  route(...v1('accounts/relationships?id[]=:id', 'friend', 'star')),
  route(...v1('accounts/verify_credentials', 'private')),
  routePages(...v1('accounts/:id/statuses', 'reader', 'star')),
  routePages(...v1('accounts/:id/statuses?exclude_replies=true', 'reader', 'replier'), { share: 0 }),
  routePages(...v1('accounts/:id/followers', 'reader', 'star')),
  routePages(...v1('accounts/:id/following', 'reader', 'friend')),
  routePages(...v1('follow_requests', 'private')),
  routePages(...v1('blocks', 'hermit')),
  routePages(...v1('mutes', 'muter')),
  routePages(...v1('lists/:id/accounts', 'friend', 'list'), { share: listShare }),

  route(...v1('statuses/:id', 'reader', 'post')),
  route(...v1('statuses/:id, many quotes', 'reader', 'quoted')),
  route(...v1('statuses?id[]=:id', 'reader', 'post')),
  route(...v1('statuses/:id/context', 'reader', 'post'), {
    exemption: 'It has no pages, and returns up to limits.contextDescendantsMax replies.',
  }),
  routePages(...v1('statuses/:id/favourited_by', 'reader', 'post')),
  routePages(...v1('statuses/:id/reblogged_by', 'reader', 'post')),
  routePages(...v1('statuses/:id/quotes', 'reader', 'quoted')),
  route(...v1('polls/:id', 'fan0', 'poll')),

  routePages(...v1('notifications', 'star')),
  routePages(...v1('notifications, conversations', 'friend')),
  routePages(...v1('notifications, requests', 'private')),
  routePages(...request('/api/v2/notifications', 'hermit')),
  route(...request('/api/v2/notifications/unread_count?limit=50', 'hermit')),
  route(...v1('notifications/unread_count', 'star')),
  route(...v1('notifications/unread_count, conversations', 'friend')),
  route(...v1('notifications/unread_count, requests', 'private')),
  routePages(...v1('conversations', 'friend')),
  routePages(...v1('timelines/direct', 'friend')),
  routePages(...v1('timelines/direct, one conversation', 'reader')),

  routePages(...request('/rest/feed/:user_id', 'reader', '<reader>')),
  routePages(...request('/rest/tweet/:user_id', 'reader', '<star>')),
  routePages(...request('/rest/answers/:tweet_id', 'reader', '<post>')),
  routePages(...request('/rest/follow/:follower_id', 'reader', '<friend>')),
  routePages(...request('/rest/follow_requests', 'private')),
].flat();
