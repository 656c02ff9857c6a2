import { siteUrl } from '../../base/urls.ts';
import { t } from '../../base/texts.ts';
import { Murmuration } from '../../ui/murmuration.tsx';
import { SiteLinks } from '../instance/about/links.tsx';
import { identity } from '../../base/site.ts';
import { useTitle } from '../components/page-header.tsx';
import { TimelineView } from '../feeds/timelines/timeline-view.tsx';
import { DemoUsers } from '../identity/accounts/demo-users.tsx';
import { Empty } from '../components/empty.tsx';
import { publicTimeline } from '../feeds/timelines/timeline.ts';
import './welcome.css';

/** The front page for logged-out visitors: a hero section and the public timeline. */
export function Welcome() {
  const timeline = publicTimeline();
  const { name, description } = identity.value;
  useTitle('');
  return (
    <>
      <section class="hero">
        <Murmuration beat={timeline.waiting.value.length} />
        <div>
          <h1 dir="auto">{name === 'Starling' ? t('welcome.headline') : name}</h1>
          <p dir="auto">{description || t('welcome.tagline')}</p>
          <a class="button main" href={siteUrl('/join')}>
            {t('welcome.createAccount')}
          </a>
          <div class="site-links">
            <SiteLinks />
          </div>
        </div>
      </section>
      <DemoUsers />
      <h2 class="welcome-latest">{t('welcome.latest')}</h2>
      <TimelineView
        label={t('timelines.public')}
        timeline={timeline}
        empty={<Empty title={t('timelines.empty')} text={t('welcome.beFirst')} />}
      />
    </>
  );
}
