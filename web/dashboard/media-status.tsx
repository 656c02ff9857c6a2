import { rich, t } from '../base/texts.ts';
import type { PictureStatus } from './metrics.ts';
import { formatNumber, formatBytes } from './format.ts';

/** Shows the number of stored images, and whether the media store is available. */
export function MediaStatus({ stored, store, away: storeError }: PictureStatus) {
  return (
    <section class="card media-status">
      <h2>{t('media.images')}</h2>
      {stored && (
        <p>
          {rich('dashboard.media.stored', {
            number: formatNumber(stored.count),
            size: <bdi>{formatBytes(stored.bytes)}</bdi>,
          })}
        </p>
      )}
      <p class="soft">{store ? <bdi translate={false}>{store}</bdi> : t('dashboard.media.disabled')}</p>
      {storeError !== null && (
        <p class="store-error">
          <b>{t('dashboard.media.unavailable')}</b> {storeError}
        </p>
      )}
    </section>
  );
}
