import { useEffect, useState } from 'preact/hooks';
import { execute } from '../../../base/api.ts';
import { siteUrl } from '../../../base/urls.ts';
import { t } from '../../../base/texts.ts';
import { route } from '../../navigation/router.ts';
import { unreadNotices } from '../../model/unread.ts';
import { unreadNoticeIdsQuery } from './live.generated.ts';
import { queueLength } from './live.ts';
import './alerts.css';

/** The alerts float, so that the page does not shift when they appear. */
export function ModerationAlerts() {
  if (!['/', '/notifications'].includes(route.value.path)) return null;
  return (
    <div class="moderation-alerts">
      {unreadNotices.value > 0 && <StatusAlert count={unreadNotices.value} />}
      {queueLength.value > 0 && (
        <a class="button on-phones" href={siteUrl('/moderation')}>
          {t('moderation.pendingCount', { count: queueLength.value })}
        </a>
      )}
    </div>
  );
}

/** The count includes the viewer's closed reports, which are not notices about their account. */
function StatusAlert({ count }: { readonly count: number }) {
  const [hasNotices, setHasNotices] = useState<boolean>();
  useEffect(() => {
    execute(unreadNoticeIdsQuery).then(
      ({ standing }) => setHasNotices(standing.unread.length > 0),
      () => setHasNotices(true),
    );
  }, [count]);
  if (hasNotices === undefined) return null;
  return (
    <a class="button" href={siteUrl('/standing')}>
      {hasNotices ? t('accountStatus.alert') : t('accountStatus.reportReviewed')}
    </a>
  );
}
