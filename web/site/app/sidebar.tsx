import { useEffect, useState } from 'preact/hooks';
import { siteUrl } from '../../base/urls.ts';
import { execute } from '../../base/api.ts';
import { t } from '../../base/texts.ts';
import { Murmuration } from '../../ui/murmuration.tsx';
import { SiteLinks } from '../instance/about/links.tsx';
import { SuggestedUsers } from '../feeds/suggestions/suggested-users.tsx';
import { dashboardAccessQuery } from './operations.generated.ts';

/** Shown only on wide screens. */
export function Sidebar() {
  const [canViewDashboard, setCanViewDashboard] = useState(false);
  useEffect(() => {
    // The query fails for everyone except operators.
    void execute(dashboardAccessQuery)
      .then(() => setCanViewDashboard(true))
      .catch(() => undefined);
  }, []);
  return (
    <aside class="sidebar" aria-label={t('nav.sidebar')}>
      <div class="sidebar-banner">
        <Murmuration />
      </div>
      <SuggestedUsers />
      <footer>
        <SiteLinks />
        <a href={siteUrl('/graphiql')}>API</a>
        {canViewDashboard && <a href={siteUrl('/machine-room')}>{t('dashboard.title')}</a>}
      </footer>
    </aside>
  );
}
