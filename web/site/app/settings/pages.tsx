import { useState } from 'preact/hooks';
import { site } from '../../../base/site.ts';
import { t } from '../../../base/texts.ts';
import { MoveSettings } from '../../federation/moves/settings.tsx';
import { EmailDigestSettings } from '../../feeds/email-digests/settings.tsx';
import { TimelineSettings } from '../../feeds/timelines/settings.tsx';
import { PushSettings } from '../../feeds/web-push/settings.tsx';
import { MutedAndBlocked } from '../../graph/blocks/settings.tsx';
import { FilterSettingsSection } from '../../graph/filters/settings.tsx';
import { PrivateAccountSettings } from '../../graph/follow-requests/settings.tsx';
import { DeleteAccount } from '../../identity/accounts/delete-account.tsx';
import { LoginSettings } from '../../identity/accounts/login-settings.tsx';
import { Sessions } from '../../identity/accounts/sessions.tsx';
import { EmailSettings } from '../../identity/email/settings.tsx';
import { StorageUse } from '../../instance/media/storage-use.tsx';
import { ExportData } from '../../integration/export/export.tsx';
import { ImportData } from '../../integration/import/import.tsx';
import { Appearance, Language, Shortcuts } from './appearance.tsx';
import { QuotePolicySettings } from '../../content/quotes/policy.tsx';
import { FederationSettings } from '../../federation/relationships/settings.tsx';
import { BlockedDomains } from '../../graph/domain-blocks/settings.tsx';
import { FollowEveryoneSetting } from '../../graph/followed-tags/follow-everyone.tsx';
import { HandleSettings } from '../../identity/handles/settings.tsx';

/** The pages below `/settings`. Each consists of `<section>` elements that the features provide. */
export const settingsPages = [
  { path: '/settings/account', icon: 'person', title: t('settings.account'), hint: t('settings.accountHint'), View: AccountPage },
  { path: '/settings/privacy', icon: 'lock', title: t('settings.privacy'), hint: t('settings.privacyHint'), View: PrivacyPage },
  {
    path: '/settings/notifications',
    icon: 'bell',
    title: t('notifications.title'),
    hint: t('settings.notificationsHint'),
    View: NotificationsPage,
  },
  { path: '/settings/display', icon: 'globe', title: t('settings.display'), hint: t('settings.displayHint'), View: DisplayPage },
  { path: '/settings/data', icon: 'down', title: t('settings.data'), hint: t('settings.dataHint'), View: DataPage },
  { path: '/settings/move', icon: 'flock', title: t('moves.title'), hint: t('moves.hint'), View: MoveSettings },
] as const;

function AccountPage() {
  /** Counts changes to login methods. They can end sessions, so the session list must reload. */
  const [changes, setChanges] = useState(0);
  return (
    <>
      <HandleSettings />
      <EmailSettings />
      <LoginSettings onChanged={() => setChanges(changes + 1)} />
      <Sessions key={changes} />
      <DeleteAccount />
    </>
  );
}

function PrivacyPage() {
  return (
    <>
      <PrivateAccountSettings />
      <FederationSettings />
      <QuotePolicySettings />
      <FilterSettingsSection />
      <MutedAndBlocked />
      <BlockedDomains />
    </>
  );
}

function NotificationsPage() {
  return (
    <>
      <PushSettings />
      <EmailDigestSettings />
    </>
  );
}

function DisplayPage() {
  return (
    <>
      <Appearance />
      <Language />
      <TimelineSettings />
      <FollowEveryoneSetting />
      <Shortcuts />
    </>
  );
}

function DataPage() {
  return (
    <>
      {!site.isBackendOnly && <ImportData />}
      <ExportData />
      <StorageUse />
    </>
  );
}
