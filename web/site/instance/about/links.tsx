import { to } from '../../../base/urls.ts';
import { t } from '../../../base/texts.ts';

export function SiteLinks() {
  return (
    <>
      <a href={to('/about')}>{t('about.link')}</a>
      <a href={to('/privacy')}>{t('privacy.title')}</a>
    </>
  );
}
