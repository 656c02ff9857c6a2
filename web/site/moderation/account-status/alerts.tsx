import { siteUrl } from '../../../base/urls.ts';
import { t } from '../../../base/texts.ts';
import { route } from '../../navigation/router.ts';
import { unreadNotices } from '../../model/unread.ts';
import { queueLength } from './live.ts';
import './alerts.css';

/** The alerts float, so that the page does not shift when they appear. */
export function ModerationAlerts() {
  if (!['/', '/notifications'].includes(route.value.path)) return null;
  return (
    <div class="moderation-alerts">
      {unreadNotices.value > 0 && (
        <a class="button" href={siteUrl('/standing')}>
          {t('accountStatus.alert')}
        </a>
      )}
      {queueLength.value > 0 && (
        <a class="button on-phones" href={siteUrl('/moderation')}>
          {t('moderation.pendingCount', { count: queueLength.value })}
        </a>
      )}
    </div>
  );
}
