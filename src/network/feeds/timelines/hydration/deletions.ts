import DataLoader from 'dataloader';
import type { Clock } from '../../../../platform/clock.ts';
import { sharedByRequests } from '../../../model/shared-statement.ts';

/** For `shortMs` each request looks whether the rows are gone, and later only so often. */
const polling = { shortMs: 1_000, lookEveryMs: 200, roundMs: 30_000 };

/** More than a quiet gateway is asked for, and a few per cent of the work of a busy one. */
export const renewalsPerSecond = 1_000;

/**
 * The rows of a deleted account go without events, and for somebody famous that takes minutes. So a new round begins with the deletion, now and then,
 * and when the rows are gone. Facts of earlier rounds are read again, but only so many in a second: all at once would overload a busy gateway.
 * No fact shows the account itself meanwhile, since the index knows that it is away.
 */
export class AccountDeletions {
  round = 0;
  readonly #clock: Pick<Clock, 'monotonicMs'>;
  readonly #isInProgress: DataLoader<true, boolean>;
  /** Undefined while nobody leaves. */
  #times: { readonly begun: number; round: number; look: number } | undefined;
  #renewals = { left: 0, since: -Infinity };

  constructor(isInProgress: () => Promise<boolean>, clock: Pick<Clock, 'monotonicMs'>) {
    this.#clock = clock;
    this.#isInProgress = new DataLoader((askers) => isInProgress().then((is) => askers.map(() => is)), sharedByRequests);
    // Somebody may be leaving already.
    this.begin();
  }

  begin(): void {
    const now = this.#clock.monotonicMs();
    this.#times = { begun: now, round: now, look: now };
    this.round += 1;
  }

  /** Before a request uses facts. @throws {DatabaseUnavailable} */
  async look(): Promise<void> {
    const times = this.#times;
    if (times === undefined) return;
    const now = this.#clock.monotonicMs();
    if (now - times.begun > polling.shortMs && now - times.look < polling.lookEveryMs) return;
    times.look = now;
    const goesOn = await this.#isInProgress.load(true);
    if (this.#times !== times || (goesOn && now - times.round < polling.roundMs)) return;
    this.round += 1;
    times.round = now;
    if (!goesOn) this.#times = undefined;
  }

  /** May one more fact of an earlier round be read again? */
  mayRenew(): boolean {
    const now = this.#clock.monotonicMs();
    if (now - this.#renewals.since >= 1_000) this.#renewals = { left: renewalsPerSecond, since: now };
    return this.#renewals.left-- > 0;
  }
}
