import type { Storage } from '../../../media/storage.ts';
import { MediaStoreUnavailable } from '../../../media/store/media-store.ts';
import type { DependencyHealth, HealthReporter } from './health.ts';

/** Reports each kind of operation separately, because a full disk or a read-only key breaks only some of them. */
export function monitorStorage(storage: Storage, health: Pick<DependencyHealth, 'of'>): Storage {
  const { store } = storage;
  const uploads = health.of('storage', 'uploads');
  const downloads = health.of('storage', 'downloads');
  const deletions = health.of('storage', 'deletions');
  return {
    ...storage,
    store: {
      ...store,
      // Every upload happens inside `withFolder`, which reports its failure.
      put: (...args) => store.put(...args).then(() => uploads.succeeded()),
      get: (...args) => reportResult(downloads, store.get(...args)),
      open: (...args) => reportResult(downloads, store.open(...args)),
      delete: (...args) => reportResult(deletions, store.delete(...args)),
    },
    withFolder: (work) => reportFailure(uploads, storage.withFolder(work)),
  };
}

async function reportResult<T>(reporter: HealthReporter, operation: Promise<T>): Promise<T> {
  const result = await reportFailure(reporter, operation);
  reporter.succeeded();
  return result;
}

async function reportFailure<T>(reporter: HealthReporter, operation: Promise<T>): Promise<T> {
  try {
    return await operation;
  } catch (error) {
    if (error instanceof MediaStoreUnavailable) reporter.failed(error.message);
    throw error;
  }
}
