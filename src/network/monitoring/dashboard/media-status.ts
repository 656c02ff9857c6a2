import type { Clock } from '../../../platform/clock.ts';
import { storeAt } from '../../../media/storage.ts';
import { nameOfStore, type StoreAddress } from '../../../config/addresses/media-store.ts';
import type { Database } from '../../../projections/postgres/database.ts';

/** Short, because an operator is waiting for the result. */
const timeoutMs = 5_000;

export interface MediaStatus extends MediaStoreStatus {
  /** Null if the database is unavailable. */
  readonly stored: { readonly count: number; readonly bytes: number } | null;
}

export interface MediaStoreStatus {
  /** The folder, or the bucket without its credentials. Null if no store is configured. */
  readonly store: string | null;
  /** The error message if the store is unavailable, or null. */
  readonly away: string | null;
}

export async function countUploads(database: Database): Promise<MediaStatus['stored']> {
  const text = `select count(*)::float8, coalesce(sum(bytes), 0)::float8 as bytes from starling.uploads where state <> 'going'`;
  const [stored = null] = await database.query<{ count: number; bytes: number }>({ text }).catch(() => []);
  return stored;
}

/** Makes an outage visible even when no one is uploading. */
export async function probeMediaStore(address: StoreAddress | undefined, clock: Clock): Promise<MediaStoreStatus> {
  return address ? { store: nameOfStore(address), away: await probeStore(address, clock) } : { store: null, away: null };
}

function probeStore(address: StoreAddress, clock: Clock): Promise<string | null> {
  return new Promise((resolve) => {
    const cancel = clock.after(timeoutMs, () => resolve('timed out'));
    // A "not found" result proves that the store is reachable.
    void storeAt(address, clock)
      .get('none.small')
      .then(
        () => resolve(null),
        ({ message }: Error) => resolve(message),
      )
      .finally(cancel);
  });
}
