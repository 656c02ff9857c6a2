import { SharedLoader } from '../../../../gateway/shared-loader.ts';
import type { Clock } from '../../../../platform/clock.ts';

/** During the first `shortMs` of a deletion, every request checks whether it has finished. After that, checks are throttled. */
const polling = { shortMs: 1_000, intervalMs: 200, roundMs: 30_000 };

/** The reload rate limit. It is more than a quiet gateway needs, and a few percent of a busy gateway's work. */
export const reloadsPerSecond = 1_000;

/**
 * Expires cached rows during an account deletion, which changes counts without events and can take minutes. A new round starts when the
 * deletion begins, periodically while it runs, and when it ends. Rows from earlier rounds are reloaded at a limited rate, to avoid
 * overloading a busy gateway. The account itself is hidden immediately, because the index marks it as inactive.
 */
export class AccountDeletions {
  round = 0;
  readonly #clock: Pick<Clock, 'monotonicMs'>;
  readonly #isInProgress: SharedLoader<true, boolean>;
  /** Undefined while no deletion is running. */
  #times: { readonly startedAt: number; round: number; polledAt: number } | undefined;
  #reloads = { left: 0, since: -Infinity };

  constructor(isInProgress: () => Promise<boolean>, clock: Pick<Clock, 'monotonicMs'>) {
    this.#clock = clock;
    this.#isInProgress = new SharedLoader((keys) => isInProgress().then((result) => keys.map(() => result)));
    // A deletion may already be running.
    this.begin();
  }

  get isRunning(): boolean {
    return this.#times !== undefined;
  }

  begin(): void {
    const now = this.#clock.monotonicMs();
    this.#times = { startedAt: now, round: now, polledAt: now };
    this.round += 1;
  }

  /**
   * Call this before a request uses the cache.
   * @throws {DatabaseUnavailable}
   */
  async poll(): Promise<void> {
    const times = this.#times;
    if (times === undefined) return;
    const now = this.#clock.monotonicMs();
    if (now - times.startedAt > polling.shortMs && now - times.polledAt < polling.intervalMs) return;
    times.polledAt = now;
    const inProgress = await this.#isInProgress.load(true);
    if (this.#times !== times || (inProgress && now - times.round < polling.roundMs)) return;
    this.round += 1;
    times.round = now;
    if (!inProgress) this.#times = undefined;
  }

  /** Whether the rate limit allows reloading one more row from an earlier round. */
  tryReload(): boolean {
    const now = this.#clock.monotonicMs();
    if (now - this.#reloads.since >= 1_000) this.#reloads = { left: reloadsPerSecond, since: now };
    return this.#reloads.left-- > 0;
  }
}
