import { site } from '../../base/site.ts';
import { t } from '../../base/texts.ts';
import { navigate, route } from '../navigation/router.ts';

/** The pages about the whole community. On phones, they share one item of the navigation bar. */
const communityPages = (): readonly { readonly path: string; readonly title: string }[] => [
  { path: '/everyone', title: t('nav.everyone') },
  ...(site.federates ? [{ path: '/fediverse', title: t('fediverse.title') }] : []),
  { path: '/explore', title: t('trends.explore') },
  ...(site.isBackendOnly ? [] : [{ path: '/members', title: t('directory.title') }]),
  { path: '/announcements', title: t('announcements.title') },
];

export function CommunityTabs() {
  return (
    <div class="tabs community-tabs" role="group" aria-label={t('nav.community')}>
      {communityPages().map(({ path, title }) => (
        <button key={path} type="button" aria-pressed={path === route.value.path} onClick={() => navigate(path, { replace: true })}>
          {title}
        </button>
      ))}
    </div>
  );
}
