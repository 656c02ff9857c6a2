import type { ComponentChildren } from 'preact';
import { siteUrl } from '../../base/urls.ts';
import { t } from '../../base/texts.ts';
import { Icon, type IconName } from '../../ui/icon.tsx';
import { LanguageButton } from '../../ui/language-picker.tsx';
import { lazy } from '../../ui/lazy.tsx';
import { Toasts } from '../../ui/toast.tsx';
import { logoUrl, site } from '../../base/site.ts';
import { Connection } from './connection.tsx';
import { pendingChannels, unread, unreadMessages, unreadNotices } from '../model/unread.ts';
import { viewer, formerViewer } from '../model/viewer.ts';
import { suspensionPass } from '../model/suspension-pass.ts';
import { Badge } from '../components/badge.tsx';
import { UserAvatar } from '../components/user-avatar.tsx';
import { Sidebar } from './sidebar.tsx';
import { ModerationAlerts } from '../moderation/account-status/alerts.tsx';
import { role } from '../identity/roles/role.ts';
import { queueLength } from '../moderation/account-status/live.ts';
import { Blocking } from '../graph/blocks/blocking.tsx';
import { Muting } from '../graph/blocks/muting.tsx';
import { PostDialog } from '../content/posts/post-dialog.tsx';
import { pendingReport } from '../model/report-target.ts';
import { openComposer } from '../content/posts/composer/open.ts';
import { ComposerDialog } from '../content/posts/composer/lazy.tsx';
import { route } from '../navigation/router.ts';
import { NewRecoveryCode } from '../identity/accounts/lazy.tsx';
import './shell.css';

const ReportDialog = lazy(async () => (await import('../moderation/reports/dialog.tsx')).ReportDialog, { hideSpinner: true });
const SessionEnded = lazy(async () => (await import('../identity/accounts/session-ended.tsx')).SessionEnded, { hideSpinner: true });

/** The layout around every page: navigation, sidebar and global dialogs. */
export function Shell({ children }: { readonly children: ComponentChildren }) {
  const me = viewer.value;
  return (
    <>
      <button class="skip" type="button" onClick={() => document.getElementById('main')?.focus()}>
        {t('nav.skip')}
      </button>
      <div class={`shell ${me ? 'signed-in' : 'signed-out'}`}>
        {me ? <Rail handle={me.handle} /> : <TopBar />}
        <main id="main" tabIndex={-1}>
          <NewRecoveryCode />
          <ModerationAlerts />
          {children}
        </main>
        {me && <Sidebar />}
      </div>
      <ComposerDialog />
      <Muting />
      <Blocking />
      <PostDialog />
      {pendingReport.value && <ReportDialog />}
      {formerViewer.value && <SessionEnded />}
      <Connection />
      <Toasts />
    </>
  );
}

export function Brand() {
  return (
    <a class="brand" href={siteUrl('/')} aria-label={t('nav.brand', { site: site.name })}>
      <img src={logoUrl.value ?? new URL('icon.svg', new URL(siteUrl('/'), location.origin)).href} alt="" width="36" height="36" />
      <span translate={false} dir="auto">
        {site.name}
      </span>
    </a>
  );
}

function TopBar() {
  return (
    <header class="top-bar">
      <Brand />
      <LanguageButton />
      {!suspensionPass.value && (
        <a class="button small" href={siteUrl('/login')}>
          {t('login.logIn')}
        </a>
      )}
      {!suspensionPass.value && !site.isBackendOnly && (
        <a class="button main small" href={siteUrl('/join')}>
          {t('signUp.submit')}
        </a>
      )}
    </header>
  );
}

const unfilled = new Set<IconName>(['flock', 'search', 'settings']);

/** The main navigation: a side rail, or a bottom bar on phones. */
function Rail({ handle }: { readonly handle: string }) {
  return (
    <nav class="rail" aria-label={t('nav.main')}>
      <Brand />
      <RailLink icon="home" text={t('nav.home')} path="/" />
      <RailLink icon="flock" text={t('nav.everyone')} path="/everyone" />
      <RailLink icon="channel" text={t('channels.title')} path="/channels" count={pendingChannels.value} isMinor />
      <RailLink icon="trend" text={t('trends.explore')} path="/explore" isMinor />
      {!site.isBackendOnly && <RailLink icon="person" text={t('directory.title')} path="/members" isMinor />}
      <RailLink icon="search" text={t('search.title')} path="/search" />
      <RailLink icon="bell" text={t('notifications.title')} path="/notifications" count={unread.value + unreadNotices.value} />
      <RailLink icon="letter" text={t('messages.title')} path="/messages" count={unreadMessages()} />
      <RailLink icon="bookmark" text={t('posts.bookmarks')} path="/bookmarks" isMinor />
      <RailLink icon="list" text={t('lists.title')} path="/lists" isMinor />
      {role.value && <RailLink icon="flag" text={t('moderation.title')} path="/moderation" count={queueLength.value} isMinor />}
      <RailLink icon="settings" text={t('settings.title')} path="/settings" isMinor />
      <a class="rail-link" href={siteUrl(`/@${handle}`)} aria-current={route.value.path === `/@${handle}` ? 'page' : undefined}>
        <UserAvatar handle={handle} size="s" />
        <span>{t('profile.title')}</span>
      </a>
      <button class="rail-write" type="button" onClick={() => openComposer()}>
        <Icon name="feather" />
        <span>{t('nav.newPost')}</span>
      </button>
    </nav>
  );
}

interface RailLinkProps {
  readonly icon: IconName;
  readonly text: string;
  readonly path: string;
  readonly count?: number;
  /** Hides the link on phones, where another page links to it instead. */
  readonly isMinor?: boolean;
}

function RailLink({ icon, text, path, count = 0, isMinor = false }: RailLinkProps) {
  const isCurrent = `${route.value.path}/`.startsWith(`${path}/`);
  return (
    <a class={`rail-link${isMinor ? ' minor' : ''}`} href={siteUrl(path)} aria-current={isCurrent ? 'page' : undefined}>
      <Icon name={icon} filled={isCurrent && !unfilled.has(icon)} />
      <span>{text}</span>
      <Badge count={count} />
    </a>
  );
}
