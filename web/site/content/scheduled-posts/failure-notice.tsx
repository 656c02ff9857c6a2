import { useEffect, useState } from 'preact/hooks';
import { execute } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import { scheduleFailuresQuery } from './operations.generated.ts';
import './scheduled.css';

/** Shows nothing while loading or offline, because the page around it has its own states for that. */
export function ScheduleFailureNotice() {
  const [hasFailed, setFailed] = useState(false);
  useEffect(() => {
    execute(scheduleFailuresQuery).then(
      ({ scheduledPosts }) => setFailed(scheduledPosts.some(({ failure }) => failure)),
      () => undefined,
    );
  }, []);
  return hasFailed ? (
    <a class="schedule-notice" href={siteUrl('/scheduled')}>
      {t('scheduled.failedNotice')}
    </a>
  ) : null;
}
