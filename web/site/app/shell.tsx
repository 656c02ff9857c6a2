import type { ComponentChildren } from 'preact';
import { siteUrl } from '../../base/urls.ts';
import { t } from '../../base/texts.ts';
import { LanguageButton } from '../../ui/language-picker.tsx';
import { lazy } from '../../ui/lazy.tsx';
import { Toasts } from '../../ui/toast.tsx';
import { site } from '../../base/site.ts';
import { Connection } from './connection.tsx';
import { viewer, formerViewer } from '../model/viewer.ts';
import { suspensionPass } from '../model/suspension-pass.ts';
import { Brand } from '../components/brand.tsx';
import { Rail } from './rail.tsx';
import { Sidebar } from './sidebar.tsx';
import { ModerationAlerts } from '../moderation/account-status/alerts.tsx';
import { Blocking } from '../graph/blocks/blocking.tsx';
import { Muting } from '../graph/blocks/muting.tsx';
import { PostDialog } from '../content/posts/post-dialog.tsx';
import { pendingReport } from '../model/report-target.ts';
import { ComposerDialog } from '../content/posts/composer/lazy.tsx';
import { NewRecoveryCode } from '../identity/accounts/lazy.tsx';
import { rescuedTexts } from '../../base/unsaved.ts';
import './shell.css';

const ReportDialog = lazy(async () => (await import('../moderation/reports/dialog.tsx')).ReportDialog, { hideSpinner: true });
const RescuedTexts = lazy(async () => (await import('./rescued-texts.tsx')).RescuedTexts, { hideSpinner: true });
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
      {formerViewer.value ? <SessionEnded /> : rescuedTexts.value.length > 0 && <RescuedTexts />}
      <Connection />
      <Toasts />
    </>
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
