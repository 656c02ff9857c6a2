import { t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import './moves.css';

export function MovedNotice({ target, linksToSettings = false }: { readonly target: string; readonly linksToSettings?: boolean }) {
  return (
    <div class="moved-notice">
      <p>{t('moves.notice')}</p>
      <a href={siteUrl(`/@${target}`)}>
        <bdi dir="ltr" translate={false}>
          @{target}
        </bdi>
      </a>
      {linksToSettings && (
        <a class="button small" href={siteUrl('/settings/move')}>
          {t('common.edit')}
        </a>
      )}
    </div>
  );
}
