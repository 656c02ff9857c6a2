import DataLoader from 'dataloader';
import { SharedWork } from '../platform/tracing/shared-work.ts';

/** A loader that all requests share. It batches per event loop turn and caches nothing, so results are never stale. */
export class SharedLoader<Key, Value> {
  readonly #work = new SharedWork();
  readonly #loader: DataLoader<Key, Value>;

  constructor(read: DataLoader.BatchLoadFn<Key, Value>) {
    this.#loader = new DataLoader(read, { cache: false, batchScheduleFn: (dispatch) => void setImmediate(() => this.#work.run(dispatch)) });
  }

  load(key: Key): Promise<Value> {
    this.#work.join();
    return this.#loader.load(key);
  }
}
