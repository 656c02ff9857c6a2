import { useState } from 'preact/hooks';
import { isSmallCommunity } from '../../base/site.ts';
import { t } from '../../base/texts.ts';
import { siteUrl } from '../../base/urls.ts';
import { Dialog } from '../../ui/dialog.tsx';
import { Icon, type IconName } from '../../ui/icon.tsx';
import { lazy } from '../../ui/lazy.tsx';
import { Badge } from '../components/badge.tsx';
import { Brand } from '../components/brand.tsx';
import { communityPages } from '../components/community-header.tsx';
import { isPhone } from '../components/screen.ts';
import { UserAvatar } from '../components/user-avatar.tsx';
import { openComposer } from '../content/posts/composer/open.ts';
import { role } from '../identity/roles/role.ts';
import { offersChannels, pendingChannels, unread, unreadChannels, unreadMessages, unreadNotices } from '../model/unread.ts';
import { queueLength } from '../moderation/account-status/live.ts';
import { lastVisitedOf, route } from '../navigation/router.ts';

// The navigation works without it, so a failure to load it shows no error.
const ChannelLinks = lazy(
  async () => (await import('../content/channels/activity/links.tsx').catch(() => undefined))?.ChannelLinks ?? (() => null),
  { hideSpinner: true },
);

interface Destination {
  readonly path: string;
  readonly text: string;
  readonly icon: IconName | { readonly avatarOf: string };
  readonly count?: number;
  /** Further paths that belong to this item. */
  readonly tabs?: readonly { readonly path: string }[];
}

/** Each destination is either shown or listed under More, never both. */
function destinationsOf(handle: string): { readonly shown: Destination[]; readonly more: Destination[] } {
  const home: Destination = { path: '/', text: t('nav.home'), icon: 'home' };
  const tabs = communityPages();
  const community: Destination = { path: lastVisitedOf(tabs), text: t('nav.community'), icon: 'people', tabs };
  const inboxes: Destination[] = [
    { path: '/notifications', text: t('notifications.title'), icon: 'bell', count: unread.value + unreadNotices.value },
    { path: '/messages', text: t('messages.title'), icon: 'letter', count: unreadMessages() },
  ];
  const search: Destination = { path: '/search', text: t('search.title'), icon: 'search' };
  const channels: Destination = {
    path: '/channels',
    text: t('channels.title'),
    icon: 'channel',
    count: pendingChannels.value + unreadChannels.value,
  };
  const profile: Destination = { path: `/@${handle}`, text: t('profile.title'), icon: { avatarOf: handle } };
  const more: Destination[] = [
    { path: '/bookmarks', text: t('posts.bookmarks'), icon: 'bookmark' },
    { path: '/likes', text: t('posts.likes'), icon: 'heart' },
    { path: '/lists', text: t('lists.title'), icon: 'list' },
    { path: '/scheduled', text: t('scheduled.title'), icon: 'clock' },
  ];
  if (isSmallCommunity.value) more.push({ path: '/invite', text: t('invitations.invitePeople'), icon: 'person' });
  if (role.value) more.push({ path: '/moderation', text: t('moderation.title'), icon: 'flag', count: queueLength.value });
  more.push({ path: '/settings', text: t('settings.title'), icon: 'settings' });
  if (!isPhone.value) return { shown: [home, community, ...inboxes, channels, search, profile], more };
  // A phone's bar has room for five items. Search is in the page header.
  const [inBar, underMore] = offersChannels() ? [channels, community] : [community, channels];
  return { shown: [home, inBar, ...inboxes], more: [profile, underMore, ...more] };
}

function isCurrent({ path, tabs = [] }: Destination): boolean {
  const current = route.value.path;
  // The pages below a profile are threads and lists of followers.
  return path === current || tabs.some((tab) => tab.path === current) || (!path.startsWith('/@') && current.startsWith(`${path}/`));
}

/** The main navigation: a side rail, or a bottom bar on phones. */
export function Rail({ handle }: { readonly handle: string }) {
  const [isOpen, setOpen] = useState(false);
  const { shown, more } = destinationsOf(handle);
  return (
    <nav class="rail" aria-label={t('nav.main')}>
      {!isPhone.value && <Brand />}
      {shown.map((each) => (
        <Link key={each.text} class="rail-link" to={each} />
      ))}
      <button class="rail-link" type="button" aria-haspopup="dialog" aria-current={more.some(isCurrent)} onClick={() => setOpen(true)}>
        <Icon name="menu" />
        <span>{t('common.more')}</span>
        <Badge count={more.reduce((sum, { count = 0 }) => sum + count, 0)} />
      </button>
      <button class="rail-write" type="button" onClick={() => openComposer()}>
        <Icon name="feather" />
        <span>{t('nav.newPost')}</span>
      </button>
      <ChannelLinks />
      {isOpen && (
        <Dialog title={t('common.more')} onClose={() => setOpen(false)}>
          {more.map((each) => (
            <Link key={each.text} class="more-link" to={each} onClick={() => setOpen(false)} />
          ))}
        </Dialog>
      )}
    </nav>
  );
}

const unfilled = new Set<IconName>(['people', 'search', 'settings']);

function Link({ to, ...attributes }: { readonly to: Destination; readonly class: string; readonly onClick?: () => void }) {
  const { path, text, icon, count = 0 } = to;
  // A page opens where the reader left it, unless its badge announces something new at the top.
  return (
    <a {...attributes} href={siteUrl(path)} data-resume={count === 0 || undefined} aria-current={isCurrent(to) ? 'page' : undefined}>
      {typeof icon === 'string' ? (
        <Icon name={icon} filled={isCurrent(to) && !unfilled.has(icon)} />
      ) : (
        <UserAvatar handle={icon.avatarOf} size="s" />
      )}
      <span>{text}</span>
      <Badge count={count} />
    </a>
  );
}
