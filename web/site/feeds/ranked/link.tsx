import { t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import './link.css';

/** Leads to "For you" from the places where a reader has nothing to read yet. */
export function ForYouLink() {
  return (
    <a class="button main for-you-link" href={siteUrl('/explore')}>
      {t('ranked.discover')}
    </a>
  );
}
