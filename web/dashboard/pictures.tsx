import { rich, t } from '../base/texts.ts';
import type { PictureStatus } from './metrics.ts';
import { figure, size } from './format.ts';

/** How many there are, and whether their store answers. */
export function Pictures({ stored, store, away }: PictureStatus) {
  return (
    <section class="card pictures">
      <h2>{t('media.images')}</h2>
      {stored && (
        <p>
          {rich('dashboard.media.stored', {
            number: figure(stored.count),
            size: <bdi>{size(stored.bytes)}</bdi>,
          })}
        </p>
      )}
      <p class="soft">{store ? <bdi translate={false}>{store}</bdi> : t('dashboard.media.disabled')}</p>
      {away !== null && (
        <p class="away">
          <b>{t('dashboard.media.unavailable')}</b> {away}
        </p>
      )}
    </section>
  );
}
