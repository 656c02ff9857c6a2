import type { PictureStatus } from './data.ts';
import { figure } from './figures.ts';

/** How many there are, and whether their store answers. */
export function Pictures({ stored, store, away }: PictureStatus) {
  return (
    <section class="card pictures">
      <h2>Pictures</h2>
      {stored && (
        <p>
          {figure(stored.count)} stored, {stored.bytes < 1e9 ? `${figure(stored.bytes / 1e6)} MB` : `${figure(stored.bytes / 1e9)} GB`}
        </p>
      )}
      <p class="soft">{store ?? 'This gateway refuses them: STARLING_MEDIA names no store.'}</p>
      {away !== null && (
        <p class="away">
          <b>The store is away.</b> {away}
        </p>
      )}
    </section>
  );
}
