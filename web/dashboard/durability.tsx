import { t } from '../base/texts.ts';
import { formatAge, formatPeriod } from './format.ts';
import type { Durability } from './metrics.ts';

/** Lists known damage in the words of `starling status`. */
export function Damage({ damage }: { readonly damage: readonly string[] }) {
  if (damage.length === 0) return null;
  return (
    <section class="card damage" role="alert">
      <h2>{t('dashboard.damage')}</h2>
      {damage.map((sentence) => (
        <p key={sentence} lang="en" dir="ltr">
          {sentence}
        </p>
      ))}
    </section>
  );
}

export function Backups({ ageSeconds, continuous }: NonNullable<Durability['backups']>) {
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
