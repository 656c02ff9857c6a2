import type { Clock } from '../../../platform/clock.ts';
import { storeAt } from '../../../media/storage.ts';
import { nameOfStore } from '../../../config/addresses/media-store.ts';
import type { StoreAddress } from '../../../config/addresses/media-store.ts';
import type { Database } from '../../../projections/postgres/database.ts';

/** Somebody waits for the answer. */
const timeoutMs = 5_000;

export interface PictureStatus {
  /** Null while the database does not say. */
  readonly stored: { readonly count: number; readonly bytes: number } | null;
  /** A folder, or a bucket without its keys. Null where none is named. */
  readonly store: string | null;
  /** Why the store cannot be read; null while it can. */
  readonly away: string | null;
}

/** Asks the store now, so that an outage shows while nobody uploads. */
export async function readPictureStatus(database: Database, address: StoreAddress | undefined, clock: Clock): Promise<PictureStatus> {
  const text = `select count(*)::float8, coalesce(sum(bytes), 0)::float8 as bytes from starling.uploads where state <> 'going'`;
  const [[stored = null], away] = await Promise.all([
    database.query<{ count: number; bytes: number }>({ text }).catch(() => []),
    address ? whyUnavailable(address, clock) : null,
  ]);
  return { stored, store: address ? nameOfStore(address) : null, away };
}

function whyUnavailable(address: StoreAddress, clock: Clock): Promise<string | null> {
  return new Promise((resolve) => {
    const cancel = clock.after(timeoutMs, () => resolve('no answer in time'));
    // Only a store that is there says that it has no such file.
    void storeAt(address, clock)
      .get('none.small')
      .then(
        () => resolve(null),
        ({ message }: Error) => resolve(message),
      )
      .finally(cancel);
  });
}
