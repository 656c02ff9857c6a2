import { smallShare } from './collections.ts';
import { route, routePages, type Probe } from './probe.ts';
import { countsMembers } from './notification-groups.ts';

/** Returns a probe's name, user and path. `id` fills the route's parameter. */
function request(name: string, user: string, id = ''): [string, string, string] {
  return [name.replace('?', ', '), user, name.split(',')[0]!.replace(/:\w+/, id)];
}

const v1 = (name: string, user: string, id?: string) => request(`/api/v1/${name}`, user, `<mastodon.${id}>`);

const tag = (name: string, query: string) => request(`/api/v1/timelines/tag/:name?${query}`, 'reader', name);
const firstPage = { share: 0 };
/** Remote timelines exist only on a site that federates. Memory does not hold them. */
const federating = { caches: true } as const;

export const routeProbes: readonly Probe[] = [
  routePages(...v1('timelines/home', 'reader')),
  routePages(...v1('timelines/home, many followees', 'friend'), { caches: true }),
  routePages(...v1('timelines/public', 'reader')),
  routePages(...v1('timelines/home, remote followees', 'traveler'), federating),
  routePages(...v1('timelines/public?remote=true', 'reader'), federating),
  routePages(...v1('timelines/public?local=true&max_id=<mastodon.remotePost>', 'reader'), firstPage),
  routePages(...v1('timelines/public?only_media=true', 'reader'), { ...federating, ...firstPage }),
  routePages(...v1('timelines/public?only_media=true&local=true', 'reader'), firstPage),
  routePages(...request('/api/v1/timelines/tag/:name', 'reader', 'birds')),
  routePages(...tag('world', 'local=true'), firstPage),
  routePages(...tag('birds', 'remote=true'), { ...federating, ...firstPage }),
  routePages(...tag('birds', 'only_media=true'), firstPage),
  routePages(...tag('birds', 'any[]=world&any[]=rare')),
  routePages(...tag('birds', 'all[]=rare'), firstPage),
  routePages(...tag('rare', 'all[]=world'), firstPage),
  route(...tag('birds', 'any[]=world&all[]=unused')),
  routePages(...tag('birds', 'none[]=rare'), firstPage),
  route(...tag('birds', 'none[]=birds'), {
    exemption: 'No index has the posts without a hashtag, so it searches one window after another.',
  }),
  routePages(...v1('timelines/list/:id', 'friend', 'list'), { share: smallShare, caches: true }),
  routePages(...v1('favourites', 'reader')),
  routePages(...v1('bookmarks', 'reader')),
  routePages(...request('/api/v2/search?type=statuses&q=sunrise', 'reader'), { share: 0 }),
  route(...request('/api/v1/tags/:name', 'reader', 'birds')),

  route(...v1('trends/tags', 'reader')),
  route(...v1('directory?order=new', 'reader')),
  route(...v1('directory?order=active', 'reader')),
  route(...v1('accounts/:id', 'reader', 'star')),
  route(...v1('accounts?id[]=:id', 'reader', 'star')),
  route(...v1('accounts/lookup?acct=star', 'reader')),
  route(...v1('accounts/relationships?id[]=:id', 'friend', 'star')),
  route(...v1('accounts/verify_credentials', 'private')),
  routePages(...v1('accounts/:id/statuses', 'reader', 'star')),
  routePages(...v1('accounts/:id/statuses?exclude_replies=true', 'reader', 'replier'), { share: 0 }),
  routePages(...v1('accounts/:id/statuses?exclude_reblogs=true', 'reader', 'star')),
  routePages(...v1('accounts/:id/statuses?only_media=true', 'reader', 'replier'), firstPage),
  route(...v1('accounts/:id/statuses?only_media=true, behind channel posts', 'reader', 'star')),
  routePages(...v1('accounts/:id/statuses?tagged=birds', 'reader', 'star'), firstPage),
  routePages(...v1('accounts/:id/statuses?tagged=rare', 'reader', 'replier'), firstPage),
  routePages(...v1('accounts/:id/statuses, remote with history', 'reader', 'veteran')),
  route(...v1('accounts/:id/statuses?only_media=true&limit=40', 'reader', 'veteran')),
  routePages(...v1('accounts/:id/followers', 'reader', 'star')),
  routePages(...v1('accounts/:id/following', 'reader', 'friend')),
  routePages(...v1('follow_requests', 'private')),
  routePages(...v1('blocks', 'hermit')),
  routePages(...v1('mutes', 'muter')),
  routePages(...v1('lists/:id/accounts', 'friend', 'list'), { share: smallShare }),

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
  routePages(...v1('notifications?types[]=follow', 'star')),
  routePages(...v1('notifications?types[]=reblog', 'star'), firstPage),
  routePages(...v1('notifications?exclude_types[]=favourite&exclude_types[]=quote', 'star'), firstPage),
  route(...v1('notifications?types[]=follow_request&types[]=poll', 'star')),
  route(...v1('notifications?types[]=quote&types[]=favourite', 'root')),
  route(...v1('notifications?account_id=<mastodon.fan>', 'star')),
  route(...v1('notifications/unread_count?types[]=follow', 'star')),
  route(...request('/api/v2/notifications?types[]=follow', 'celebrity'), countsMembers),
  route(...request('/api/v2/notifications/unread_count', 'star')),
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
