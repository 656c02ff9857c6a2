import type { ComponentChildren } from 'preact';
import { normalizeHandle } from '../../../src/text/handles.ts';
import { t } from '../../base/texts.ts';
import { lazy } from '../../ui/lazy.tsx';
import { viewer } from '../model/viewer.ts';
import { PageHeader } from '../components/page-header.tsx';
import { suspensionPass } from '../model/suspension-pass.ts';
import { registerRoutes } from '../navigation/router.ts';
import { Empty } from '../components/empty.tsx';
import { Profile } from './profile-page.tsx';
import { Everyone, Home } from '../feeds/timelines/pages.tsx';
import { Welcome } from './welcome.tsx';
import { isMembersOnly, site } from '../../base/site.ts';
import { normalizeAddress } from '../../../src/text/addresses.ts';

type Routes = Readonly<Record<string, (props: object) => ComponentChildren>>;

const Login = lazy(async () => (await import('../identity/accounts/login.tsx')).Login);
const Hashtag = lazy(async () => (await import('../feeds/timelines/other-pages.tsx')).Hashtag);
const Saved = lazy(async () => (await import('../feeds/timelines/other-pages.tsx')).Saved);
const ListPage = lazy(async () => (await import('../feeds/lists/list.tsx')).ListPage);
const ChannelsPage = lazy(async () => (await import('./channels.tsx')).ChannelsPage);
const ModerationPage = lazy(async () => (await import('../moderation/cases/page.tsx')).ModerationPage);
const AccountStatusPage = lazy(async () => (await import('../moderation/account-status/page.tsx')).AccountStatusPage);
const Settings = lazy(async () => (await import('./settings/settings.tsx')).Settings);
const Thread = lazy(async () => (await import('../content/threads/page.tsx')).Thread);
const AccountLink = lazy(async () => (await import('./account-link.tsx')).AccountLinkPage);
const FollowsPage = lazy(async () => (await import('../graph/follows/follows-page.tsx')).FollowsPage);

/** The pages for logging in and for regaining access to an account. */
const loginRoutes: Routes = {
  '/setup': lazy(async () => (await import('../identity/setup/page.tsx')).SetupPage),
  '/recover': lazy(async () => (await import('../identity/accounts/recover.tsx')).Recover),
  '/forgot': lazy(async () => (await import('../identity/password-reset/forgot.tsx')).Forgot),
  '/reset': AccountLink,
  '/confirm': AccountLink,
  '/undo': AccountLink,
  '/link': lazy(async () => (await import('../identity/accounts/login-link.tsx')).LoginLink),
  '/provider': lazy(async () => (await import('../identity/oidc/callback.tsx')).ProviderCallback),
  '/standing': () => (viewer.value || suspensionPass.value ? <AccountStatusPage /> : renderRoute('/login')),
  '/login': Login,
};

const publicRoutes: Routes = {
  ...loginRoutes,
  '/': () => (viewer.value ? <Home /> : <Welcome />),
  '/oauth/authorize': lazy(async () => (await import('../identity/oauth/authorize.tsx')).Authorize),
  '/everyone': Everyone,
  '/fediverse': lazy(async () => (await import('../federation/posts/timeline.tsx')).FederatedTimeline),
  '/explore': lazy(async () => (await import('../feeds/trends/explore.tsx')).Explore),
  '/channels': ChannelsPage,
  '/channels/join': lazy(async () => (await import('../content/channel-links/page.tsx')).ChannelLinkPage),
  '/invite': lazy(async () => (await import('../identity/registration/invite.tsx')).InvitePage),
  '/join': lazy(async () => (await import('../identity/registration/join.tsx')).Join),
  '/about': lazy(async () => (await import('./about.tsx')).About),
  '/privacy': lazy(async () => (await import('../instance/about/about.tsx')).PrivacyPage),
  '/search': lazy(async () => (await import('../feeds/search/search.tsx')).Search),
};

const loggedInRoutes: Routes = {
  '/notifications': lazy(async () => (await import('../feeds/notifications/page.tsx')).Notifications),
  '/members': lazy(async () => (await import('../feeds/directory/page.tsx')).DirectoryPage),
  '/announcements': lazy(async () => (await import('../moderation/announcements/page.tsx')).AnnouncementsPage),
  '/requests': lazy(async () => (await import('../graph/follow-requests/requests.tsx')).Requests),
  '/messages': lazy(async () => (await import('../messaging/direct-messages/page.tsx')).MessagesPage),
  '/moderation': ModerationPage,
  '/moderation/case': ModerationPage,
  '/moderation/federation': lazy(async () => (await import('../federation/domains/page.tsx')).FederationPage),
  '/moderation/people': ModerationPage,
  '/moderation/record': ModerationPage,
  '/bookmarks': () => <Saved name="bookmarked" title={t('posts.bookmarks')} />,
  '/settings/site': lazy(async () => (await import('../instance/about/edit.tsx')).EditSite),
  '/settings/joining': lazy(async () => (await import('../identity/registration/manage.tsx')).RegistrationSettings),
  '/lists': lazy(async () => (await import('../feeds/lists/overview.tsx')).ListsOverview),
  '/channels/posts': ChannelsPage,
  '/standing/removed': lazy(async () => (await import('../content/removals/pages.tsx')).RemovedPostsPage),
  '/scheduled': lazy(async () => (await import('../content/scheduled-posts/page.tsx')).ScheduledPosts),
  '/likes': () => <Saved name="liked" title={t('posts.likes')} />,
  '/settings': Settings,
  '/settings/account': Settings,
  '/settings/privacy': Settings,
  '/settings/notifications': Settings,
  '/settings/display': Settings,
  '/settings/data': Settings,
  '/settings/move': Settings,
};

registerRoutes(Object.keys({ ...publicRoutes, ...loggedInRoutes }));

/** What visitors of a members-only site can open, in addition to `loginRoutes`. */
const visitorPaths = ['/', '/about', '/channels/join', '/join', '/oauth/authorize', '/privacy', '/setup'];

function needsLogin(path: string): boolean {
  if (loginRoutes[path]) return false;
  return site.isBackendOnly || (isMembersOnly.value ? !visitorPaths.includes(path) : path in loggedInRoutes);
}

/** Returns the view for a site path. */
export function renderRoute(path: string): ComponentChildren {
  const View = needsLogin(path) && !viewer.value ? Login : (loggedInRoutes[path] ?? publicRoutes[path]);
  if (View) return <View key={path} />;
  const [, first = '', second] = path.split('/');
  if (first === 'lists' && second) return viewer.value ? <ListPage key={second} id={second} /> : renderRoute('/login');
  if (first === 'channels') return <ChannelsPage key={path} />;
  if (first === 'tags' && second) return <Hashtag key={second} tag={second} />;
  if (first === 'messages') return renderRoute('/messages');
  if (!first.startsWith('@'))
    return (
      <>
        <PageHeader title={t('page.notFound')} hasBack />
        <Empty title={t('page.unavailable')} text={t('page.checkUrl')} />
      </>
    );
  const handle = normalizeHandle(first) ?? normalizeAddress(first) ?? first.slice(1);
  if (second === undefined) return <Profile key={handle} handle={handle} />;
  if (second === 'followers' || second === 'following') return <FollowsPage key={path} handle={handle} list={second} />;
  return <Thread key={path} path={path} />;
}
