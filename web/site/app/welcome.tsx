import { useEffect, useState } from 'preact/hooks';
import { execute } from '../../base/api.ts';
import { siteUrl } from '../../base/urls.ts';
import { t } from '../../base/texts.ts';
import { Murmuration } from '../../ui/murmuration.tsx';
import { SiteLinks } from '../instance/about/links.tsx';
import { identity, isMembersOnly, logoUrl, site } from '../../base/site.ts';
import { useTitle } from '../components/page-header.tsx';
import { TimelineView } from '../feeds/timelines/timeline-view.tsx';
import { DemoUsers } from '../identity/accounts/demo-users.tsx';
import { Empty } from '../components/empty.tsx';
import { publicTimeline } from '../feeds/timelines/timeline.ts';
import { savedInvitation } from '../identity/registration/invitation.ts';
import { welcomeRegistrationQuery, type Joining } from './operations.generated.ts';
import './welcome.css';

/** The front page for logged-out visitors: a hero section and, on a public site, the timeline. */
export function Welcome() {
  const timeline = isMembersOnly.value ? undefined : publicTimeline();
  const { name, description } = identity.value;
  const obstacle = useSignUpObstacle();
  const isOwn = (site.coverUrl ?? logoUrl.value) !== null;
  useTitle('');
  return (
    <>
      <section class={isOwn ? 'welcome own' : 'welcome hero'}>
        {site.coverUrl && <img class="welcome-cover" src={site.coverUrl} alt="" width="1500" height="750" />}
        {!isOwn && <Murmuration beat={timeline?.waiting.value.length ?? 0} />}
        <div>
          {logoUrl.value && <img class="welcome-logo" src={logoUrl.value} alt="" />}
          <h1 dir="auto">{name === 'Starling' && !isOwn ? t('welcome.headline') : name}</h1>
          <p dir="auto">{description || t('welcome.tagline')}</p>
          <a class="button main" href={siteUrl(obstacle ? '/login' : '/join')}>
            {obstacle ? t('login.logIn') : t('welcome.createAccount')}
          </a>
          <div class="site-links">
            <SiteLinks />
          </div>
        </div>
      </section>
      {obstacle && <p class="welcome-note">{obstacle}</p>}
      {timeline ? (
        <>
          <DemoUsers />
          <div class="welcome-latest">
            <h2>{t('welcome.latest')}</h2>
            <a class="button small" href={siteUrl('/explore')}>
              {t('trends.explore')}
            </a>
          </div>
          <TimelineView
            label={t('timelines.public')}
            timeline={timeline}
            empty={<Empty title={t('timelines.empty')} text={t('welcome.beFirst')} />}
          />
        </>
      ) : (
        <Empty title={t('membersOnly.on')} text={t('membersOnly.onHint')} />
      )}
    </>
  );
}

/** Returns the reason why the visitor cannot sign up, if there is one. */
function useSignUpObstacle(): string | undefined {
  const [mode, setMode] = useState<Joining>('OPEN');
  useEffect(
    () =>
      void execute(welcomeRegistrationQuery).then(
        ({ about }) => setMode(about.joining),
        () => undefined,
      ),
    [],
  );
  if (mode === 'CLOSED') return t('signUp.closed');
  return mode === 'INVITED' && !savedInvitation.value ? t('signUp.needsInvitation') : undefined;
}
