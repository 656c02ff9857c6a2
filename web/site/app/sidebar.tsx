import { useEffect, useState } from 'preact/hooks';
import { siteUrl } from '../../base/urls.ts';
import { execute } from '../../base/api.ts';
import { t } from '../../base/texts.ts';
import { site } from '../../base/site.ts';
import { lazy } from '../../ui/lazy.tsx';
import { Murmuration } from '../../ui/murmuration.tsx';
import { SiteLinks } from '../instance/about/links.tsx';
import { SuggestedUsers } from '../feeds/suggestions/suggested-users.tsx';
import { areSuggestionsSettled, useSuggestions } from '../feeds/suggestions/suggestions.ts';
import { isWide } from '../components/screen.ts';
import { dashboardAccessQuery } from './operations.generated.ts';

const Highlights = lazy(async () => (await import('./highlights.tsx')).Highlights, { hideSpinner: true });

/** Shown only on wide screens. */
export function Sidebar() {
  const [canViewDashboard, setCanViewDashboard] = useState(false);
  const suggestions = useSuggestions();
  useEffect(() => {
    // The query fails for everyone except operators.
    void execute(dashboardAccessQuery)
      .then(() => setCanViewDashboard(true))
      .catch(() => undefined);
  }, []);
  return (
    <aside class="sidebar" aria-label={t('nav.sidebar')}>
      <div class="sidebar-banner">{site.coverUrl ? <img src={site.coverUrl} alt="" loading="lazy" /> : <Murmuration />}</div>
      <SuggestedUsers />
      {/* Suggestions that arrived later would push these down. */}
      {isWide.value && areSuggestionsSettled.value && !site.isBackendOnly && <Highlights showsMembers={suggestions.length === 0} />}
      <footer>
        <SiteLinks />
        {canViewDashboard && <a href={siteUrl('/graphiql')}>API</a>}
        {canViewDashboard && <a href={siteUrl('/machine-room')}>{t('dashboard.title')}</a>}
      </footer>
    </aside>
  );
}
