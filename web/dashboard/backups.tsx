import { t } from '../base/texts.ts';
import { formatAge, formatPeriod } from './format.ts';
import type { BackupStatus } from './metrics.ts';

export function Backups({ ageSeconds, continuous }: BackupStatus) {
  return (
    <section class="card backups">
      <h2>{t('dashboard.backups')}</h2>
      <p>{ageSeconds === null ? t('dashboard.backups.none') : t('dashboard.backups.last', { when: formatAge(ageSeconds) })}</p>
      {continuous && (
        <>
          <p>{t('dashboard.backups.lag', { period: formatPeriod(continuous.lagSeconds) })}</p>
          <p class="soft">
            <bdi translate={false}>{continuous.location}</bdi>
          </p>
        </>
      )}
      {continuous?.failure && (
        <p class="store-error">
          <b>{t('dashboard.backups.failing')}</b> <bdi lang="en">{continuous.failure}</bdi>
        </p>
      )}
    </section>
  );
}
