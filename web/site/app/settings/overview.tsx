import { useState } from 'preact/hooks';
import { site } from '../../../base/site.ts';
import { t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import { Icon, type IconName } from '../../../ui/icon.tsx';
import { UserAvatar } from '../../components/user-avatar.tsx';
import { EditProfile } from '../../identity/accounts/edit-profile.tsx';
import { role } from '../../identity/roles/role.ts';
import { viewer } from '../../model/viewer.ts';
import { settingsPages } from './pages.tsx';

export function Overview() {
  const pages = settingsPages.filter(({ path }) => site.federates || path !== '/settings/move');
  return (
    <>
      <section>
        <OwnProfile />
        {pages.map((page) => (
          <PageLink key={page.path} {...page} />
        ))}
      </section>
      {role.value && <Administration />}
      <section>
        <h2>
          <bdi>{site.name}</bdi>
        </h2>
        <PageLink path="/about" icon="flock" title={t('about.link')} />
        <PageLink path="/privacy" icon="quiet" title={t('privacy.title')} />
        <PageLink path="/standing" icon="check" title={t('accountStatus.title')} />
      </section>
    </>
  );
}

function Administration() {
  const isOperator = role.value === 'OPERATOR';
  return (
    <section>
      <h2>{t('settings.administration')}</h2>
      {isOperator && <PageLink path="/settings/site" icon="settings" title={t('about.edit')} />}
      <PageLink path="/settings/joining" icon="letter" title={t('registration.title')} />
      <PageLink path="/moderation/people" icon="person" title={t('directory.manage')} />
      <PageLink path="/announcements" icon="bell" title={t('announcements.title')} />
      <PageLink path="/moderation" icon="flag" title={t('moderation.openQueue')} />
      {isOperator && <PageLink path="/machine-room" icon="poll" title={t('dashboard.title')} />}
    </section>
  );
}

interface PageLinkProps {
  readonly path: string;
  readonly icon: IconName;
  readonly title: string;
  readonly hint?: string;
}

function PageLink({ path, icon, title, hint }: PageLinkProps) {
  return (
    <a class="settings-link" href={siteUrl(path)}>
      <Icon name={icon} />
      <span>
        {title}
        {hint && <small>{hint}</small>}
      </span>
    </a>
  );
}

function OwnProfile() {
  const [isEditing, setEditing] = useState(false);
  const profile = viewer.value;
  if (!profile) return null;
  return (
    <>
      <div class="own-profile">
        <UserAvatar handle={profile.handle} />
        <p>{t('settings.profileHint')}</p>
        <button class="button" type="button" onClick={() => setEditing(true)}>
          {t('profile.edit')}
        </button>
      </div>
      {isEditing && <EditProfile profile={profile} onClose={() => setEditing(false)} />}
    </>
  );
}
