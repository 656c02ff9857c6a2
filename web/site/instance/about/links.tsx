import { siteUrl } from '../../../base/urls.ts';
import { t } from '../../../base/texts.ts';

export function SiteLinks() {
  return (
    <>
      <a href={siteUrl('/about')}>{t('about.link')}</a>
      <a href={siteUrl('/privacy')}>{t('privacy.title')}</a>
    </>
  );
}
