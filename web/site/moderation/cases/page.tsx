import { siteUrl } from '../../../base/urls.ts';
import { t } from '../../../base/texts.ts';
import { PageHeader } from '../../components/page-header.tsx';
import { navigate, route } from '../../navigation/router.ts';
import { CasePage } from './case.tsx';
import { role } from '../../identity/roles/role.ts';
import { Queue } from './queue.tsx';
import { RecordPage } from '../record/page.tsx';
import { Members } from '../administration/members.tsx';
import { site } from '../../../base/site.ts';
import { ChannelCasePage } from '../channel-cases/case.tsx';

const tabs = [
  { path: '/moderation', name: 'moderation.queue', View: Queue },
  { path: '/moderation/record', name: 'moderation.log', View: RecordPage },
  { path: '/moderation/people', name: 'directory.title', View: Members },
] as const;

export function ModerationPage() {
  const { path, query, key } = route.value;
  const channelId = path === '/moderation/case' && query.get('channel');
  if (channelId) return <ChannelCasePage key={key} id={channelId} />;
  if (path === '/moderation/case') return <CasePage key={key} handle={query.get('handle') ?? ''} postId={query.get('post')} />;
  const chosen = tabs.find((tab) => tab.path === path) ?? tabs[0];
  return (
    <>
      <PageHeader title={t('moderation.title')} />
      <div class="tabs" role="group" aria-label={t('moderation.title')}>
        {tabs.map((tab) => (
          <button key={tab.path} type="button" aria-pressed={tab === chosen} onClick={() => navigate(tab.path, { replace: true })}>
            {t(tab.name)}
          </button>
        ))}
      </div>
      <div class="mod-page">
        <chosen.View />
        {role.value && chosen.View === Queue && <SiteLinks />}
      </div>
    </>
  );
}

function SiteLinks() {
  return (
    <div class="mod-row mod-foot">
      <a class="button" href={siteUrl('/settings/joining')}>
        {t('registration.title')}
      </a>
      {role.value === 'OPERATOR' && !site.isBackendOnly && (
        <a class="button" href={siteUrl('/moderation/federation')}>
          {t('peers.federation')}
        </a>
      )}
      {role.value === 'OPERATOR' && (
        <a class="button" href={siteUrl('/settings/site')}>
          {t('about.edit')}
        </a>
      )}
    </div>
  );
}
