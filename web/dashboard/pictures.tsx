import { rich, t } from '../base/texts.ts';
import type { PictureStatus } from './metrics.ts';
import { figure, size } from './format.ts';

/** How many there are, and whether their store answers. */
export function Pictures({ stored, store, away }: PictureStatus) {
  return (
    <section class="card pictures">
      <h2>{t('Pictures')}</h2>
      {stored && (
        <p>
          {rich('{number} stored, {size}', {
            number: figure(stored.count),
            size: <bdi>{size(stored.bytes)}</bdi>,
          })}
        </p>
      )}
      <p class="soft">{store ? <bdi translate={false}>{store}</bdi> : t('This gateway refuses them: STARLING_MEDIA names no store.')}</p>
      {away !== null && (
        <p class="away">
          <b>{t('The store is away.')}</b> {away}
        </p>
      )}
    </section>
  );
}
