import { LRUCache } from 'lru-cache';
import { limits } from '../../../../config/limits.ts';
import { MediaError } from '../../../../media/image.ts';
import type { Clock } from '../../../../platform/clock.ts';
import { Semaphore } from '../../../../platform/semaphore.ts';
import { FetchFailed } from '../../protocol/fetch-failed.ts';

/** The part of each limit that one server can use, so that a slow one delays no other. */
const serverShare = 1 / 4;
const retryAfterMs = { 'media-unavailable': 30_000, 'media-not-found': 600_000 } as const;

/** Anyone can cause a download, so requests for one file share it, failures are remembered, and the queue is bounded. */
export class Downloads {
  readonly #clock: Clock;
  readonly #pending = new Map<string, Promise<void>>();
  readonly #atOnceMax: number;
  readonly #all: Semaphore;
  readonly #byServer = new Map<string, Semaphore>();
  readonly #failures = new LRUCache<string, { readonly code: keyof typeof retryAfterMs; readonly at: number }>({ max: 10_000 });

  constructor(clock: Clock, atOnceMax: number) {
    this.#clock = clock;
    this.#atOnceMax = atOnceMax;
    this.#all = new Semaphore(atOnceMax);
  }

  /** @throws {MediaError} */
  async run(name: string, server: string, download: () => Promise<void>): Promise<void> {
    const [shared, failure] = [this.#pending.get(name), this.#failures.get(name)];
    if (shared) return shared;
    if (failure && this.#clock.monotonicMs() - failure.at < retryAfterMs[failure.code]) throw new MediaError(failure.code);
    const queue = this.#byServer.get(server) ?? new Semaphore(this.#atOnceMax * serverShare);
    if (this.#pending.size >= limits.remoteMediaWaitingMax || queue.size >= limits.remoteMediaWaitingMax * serverShare)
      throw new MediaError('media-unavailable');

    const pending = queue
      .run(() => this.#all.run(download))
      .catch((error: unknown) => this.#fail(name, error))
      .finally(() => {
        this.#pending.delete(name);
        if (this.#byServer.get(server)?.size === 0) this.#byServer.delete(server);
      });
    this.#byServer.set(server, queue);
    this.#pending.set(name, pending);
    return pending;
  }

  async settled(): Promise<void> {
    await Promise.allSettled(this.#pending.values());
  }

  /** The reason is not passed on, because it would tell anyone what this server can reach. */
  #fail(name: string, error: unknown): never {
    if (!(error instanceof FetchFailed || error instanceof MediaError)) throw error;
    // This includes files that crash the decoder, which must not be retried soon.
    const isPermanent = error instanceof MediaError || error.kind !== 'unavailable';
    const code = isPermanent ? 'media-not-found' : 'media-unavailable';
    this.#failures.set(name, { code, at: this.#clock.monotonicMs() });
    throw new MediaError(code, undefined, { cause: error instanceof MediaError ? error.cause : undefined });
  }
}
