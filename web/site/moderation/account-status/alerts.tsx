import { to } from '../../../base/urls.ts';
import { t } from '../../../base/texts.ts';
import { route } from '../../navigation/router.ts';
import { unreadStanding } from '../../model/unread.ts';
import { waiting } from './live.ts';
import './alerts.css';

/** It floats, so that nothing moves under the reader when it comes. */
export function ModerationAlerts() {
  if (!['/', '/notifications'].includes(route.value.path)) return null;
  return (
    <div class="moderation-news">
      {unreadStanding.value > 0 && (
        <a class="button" href={to('/standing')}>
          {t('accountStatus.alert')}
        </a>
      )}
      {waiting.value > 0 && (
        <a class="button on-phones" href={to('/moderation')}>
          {t('moderation.pendingCount', { count: waiting.value })}
        </a>
      )}
    </div>
  );
}
