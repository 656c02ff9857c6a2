import { useState } from 'preact/hooks';
import { t } from '../../base/texts.ts';
import { LanguagePicker } from '../../ui/language-picker.tsx';
import { SiteSettings } from '../instance/about/settings.tsx';
import { ExportData } from '../reporting/export/export.tsx';
import { LoginSettings } from '../identity/accounts/login-settings.tsx';
import { viewer } from '../model/viewer.ts';
import { PageHeader } from '../components/page-header.tsx';
import { PrivateAccountSettings } from '../graph/follow-requests/settings.tsx';
import { ModerationLinks } from '../moderation/account-status/settings.tsx';
import { EmailSettings } from '../identity/email/settings.tsx';
import { PushSettings } from '../feeds/web-push/settings.tsx';
import { FilterSettingsSection } from '../graph/filters/settings.tsx';
import { UserAvatar } from '../components/user-avatar.tsx';
import { hasShortcuts, shortcuts } from './shortcuts.ts';
import { theme } from './theme.ts';
import { DeleteAccount } from '../identity/accounts/delete-account.tsx';
import { EditProfile } from '../identity/accounts/edit-profile.tsx';
import { Sessions } from '../identity/accounts/sessions.tsx';
import { MutedAndBlocked } from '../graph/blocks/settings.tsx';
import './settings.css';

const themes = { auto: t('settings.systemTheme'), light: t('settings.lightTheme'), dark: t('settings.darkTheme') } as const;

export function Settings() {
  /** Counts changes to login methods. They can end sessions, so the session list must reload. */
  const [changes, setChanges] = useState(0);
  return (
    <>
      <PageHeader title={t('settings.title')} />
      <div class="settings">
        <OwnProfile />
        <SiteSettings />
        <PushSettings />
        <Appearance />
        <Language />
        <LoginSettings onChanged={() => setChanges(changes + 1)} />
        <EmailSettings />
        <Sessions key={changes} />
        <PrivateAccountSettings />
        <FilterSettingsSection />
        <MutedAndBlocked />
        <ModerationLinks />
        <Shortcuts />
        <ExportData />
        <DeleteAccount />
      </div>
    </>
  );
}

function OwnProfile() {
  const [isEditing, setEditing] = useState(false);
  const profile = viewer.value;
  if (!profile) return null;
  return (
    <section>
      <h2>{t('profile.title')}</h2>
      <div class="own-profile">
        <UserAvatar handle={profile.handle} />
        <p>{t('settings.profileHint')}</p>
        <button class="button" type="button" onClick={() => setEditing(true)}>
          {t('profile.edit')}
        </button>
      </div>
      {isEditing && <EditProfile profile={profile} onClose={() => setEditing(false)} />}
    </section>
  );
}

function Appearance() {
  return (
    <section>
      <h2>{t('settings.appearance')}</h2>
      <div class="choice" role="group" aria-label={t('settings.appearance')}>
        {Object.entries(themes).map(([name, text]) => (
          <button key={name} type="button" aria-pressed={theme.value === name} onClick={() => (theme.value = name as keyof typeof themes)}>
            {text}
          </button>
        ))}
      </div>
    </section>
  );
}

function Shortcuts() {
  return (
    <section>
      <h2>{t('shortcuts.title')}</h2>
      <label class="check">
        <input type="checkbox" checked={hasShortcuts.value} onChange={(event) => (hasShortcuts.value = event.currentTarget.checked)} />
        {t('shortcuts.enable')}
      </label>
      {hasShortcuts.value && (
        <dl class="keys">
          {shortcuts.map(([key, label]) => (
            <div key={key}>
              <dt>
                <kbd>{key}</kbd>
              </dt>
              <dd>{label}</dd>
            </div>
          ))}
        </dl>
      )}
    </section>
  );
}

function Language() {
  return (
    <section>
      <h2>{t('settings.language')}</h2>
      <LanguagePicker />
    </section>
  );
}
