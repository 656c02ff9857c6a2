import { site } from '../../base/site.ts';
import { t } from '../../base/texts.ts';
import { offersChannels } from '../model/unread.ts';
import { lastVisitedOf, navigate, route } from '../navigation/router.ts';
import { PageHeader } from './page-header.tsx';

/** The pages about the whole community. They are tabs, and share one item of the navigation. */
export const communityPages = (): readonly { readonly path: string; readonly title: string; readonly isTimeline?: boolean }[] => [
  { path: '/everyone', title: t('nav.everyone'), isTimeline: true },
  ...(site.federates ? [{ path: '/fediverse', title: t('fediverse.title'), isTimeline: true }] : []),
  { path: '/explore', title: t('trends.explore') },
  ...(site.isBackendOnly ? [] : [{ path: '/members', title: t('directory.title') }]),
  { path: '/announcements', title: t('announcements.title') },
];

export function CommunityHeader() {
  const pages = communityPages();
  const current = pages.find(({ path }) => path === route.value.path);
  return (
    <>
      <PageHeader title={t('nav.community')} documentTitle={current?.title} isMain={!offersChannels()} />
      <div class="tabs community-tabs" role="group" aria-label={t('nav.community')} data-may-post={current?.isTimeline === true}>
        {pages.map((page) => (
          <button
            key={page.path}
            type="button"
            aria-pressed={page === current}
            onClick={() => navigate(lastVisitedOf([page]), { replace: true, resume: page !== current })}
          >
            {page.title}
          </button>
        ))}
      </div>
    </>
  );
}
