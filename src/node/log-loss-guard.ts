import type { Clock } from '../platform/clock.ts';
import type { EventLog } from '../events/event-log.ts';
import type { Logger } from '../platform/logger.ts';
import type { Database } from '../projections/postgres/database.ts';
import { detectLostCommits } from '../projections/runner/checkpoints.ts';
import type { Transport } from '../transport/transport.ts';
import type { Projection } from '../projections/projection.ts';

/** How often to recheck a log that has lost commits, in case an operator has restored them. */
const recheckMs = 1_000;

/** How long a command waits for the check while the log or the database is unavailable, and the retry interval. */
const checkTimeoutMs = 2_500;
const checkRetryMs = 20;

export interface LogLossGuardPorts {
  readonly log: EventLog;
  readonly projections: readonly Projection[];
  readonly database: Database;
  readonly transport: Pick<Transport, 'losses'>;
  readonly clock: Clock;
  readonly logger: Logger;
}

/**
 * Blocks commands if the log has lost commits that the read models contain, for example because its servers restarted with outdated disks.
 * New appends would reuse the lost commit numbers and make the repair harder.
 */
export class LogLossGuard {
  readonly #ports: LogLossGuardPorts;
  #problem: string | undefined;
  /**
   * The transport's disconnect count at the last check. Replacing the servers breaks the connection, so each disconnect triggers a new
   * check.
   */
  #lossesSeen = -1;
  #checkedAt = -Infinity;
  #checking: Promise<boolean> | undefined;

  constructor(ports: LogLossGuardPorts) {
    this.#ports = ports;
  }

  /**
   * Returns the problem and its remedy, or undefined if the log is intact.
   * @throws {DatabaseUnavailable}
   * @throws {LogUnavailable}
   */
  async check(): Promise<string | undefined> {
    const { log, database, projections, transport, clock, logger } = this.#ports;
    const losses = transport.losses();
    const before = this.#problem;
    this.#problem = (await detectLostCommits(database, log, projections))?.message;
    this.#lossesSeen = losses;
    this.#checkedAt = clock.monotonicMs();
    if (this.#problem !== undefined && before === undefined)
      logger.error({ problem: this.#problem }, 'rejecting commands: the event log has lost commits');
    return this.#problem;
  }

  /** Called before every command attempt, and usually returns a cached result. Also returns false if the check cannot complete in time. */
  canAppend(): boolean | Promise<boolean> {
    const { transport, clock } = this.#ports;
    const isChecked = transport.losses() === this.#lossesSeen;
    if (isChecked && this.#problem === undefined) return true;
    if (isChecked && clock.monotonicMs() - this.#checkedAt < recheckMs) return false;
    this.#checking ??= this.#checkWithRetry().finally(() => (this.#checking = undefined));
    return this.#checking;
  }

  async #checkWithRetry(): Promise<boolean> {
    const { clock } = this.#ports;
    const deadline = clock.monotonicMs() + checkTimeoutMs;
    while (clock.monotonicMs() < deadline) {
      try {
        return (await this.check()) === undefined;
      } catch {
        await clock.sleep(checkRetryMs);
      }
    }
    return false;
  }
}
