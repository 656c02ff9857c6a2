import { to } from '../../../base/urls.ts';
import { t } from '../../../base/texts.ts';

export function SiteLinks() {
  return (
    <>
      <a href={to('/about')}>{t('About this site')}</a>
      <a href={to('/privacy')}>{t('Privacy')}</a>
    </>
  );
}
