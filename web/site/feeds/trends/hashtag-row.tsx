import { t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import { Menu } from '../../../ui/menu.tsx';
import type { MoreItems } from '../../content/posts/post-actions.tsx';
import type { TrendingHashtag } from './operations.generated.ts';

export function HashtagRow({ hashtag, more }: { readonly hashtag: TrendingHashtag; readonly more: MoreItems }) {
  const { tag, accountCount, history } = hashtag;
  const peak = Math.max(1, ...history.map((day) => day.accountCount));
  const points = history.map((day, ago) => `${62 - 10 * ago},${26 - (24 * day.accountCount) / peak}`);
  return (
    <div class="trend">
      <a href={siteUrl(`/tags/${encodeURIComponent(tag)}`)}>
        <b>
          <bdi>#{tag}</bdi>
        </b>
        <small>{t('trends.people', { count: accountCount })}</small>
      </a>
      <svg class="sparkline" viewBox="0 0 64 28" aria-hidden="true">
        <polyline points={points.join(' ')} />
      </svg>
      {more && <Menu label={t('trends.actions', { tag })} items={more} />}
    </div>
  );
}
