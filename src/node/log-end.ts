import type { Clock } from '../platform/clock.ts';
import type { EventLog } from '../events/event-log.ts';
import type { Logger } from '../platform/logger.ts';
import type { Database } from '../projections/postgres/database.ts';
import { findLostEnd } from '../projections/runner/checkpoints.ts';
import type { Transport } from '../transport/transport.ts';
import type { Projection } from '../projections/projection.ts';

/** How often commands look again at a log that has lost its end: somebody may have brought it back. */
const lookAgainMs = 1_000;

/** While the log or the database does not answer, commands wait for this long, and ask in such steps. */
const unknownMs = 2_500;
const unknownStepMs = 20;

export interface LogEndPorts {
  readonly log: EventLog;
  readonly projections: readonly Projection[];
  readonly database: Database;
  readonly transport: Pick<Transport, 'losses'>;
  readonly clock: Clock;
  readonly logger: Logger;
}

/**
 * Does the log still have all that the read models were made of? Its servers may have come back with older disks. What is appended then takes the numbers of
 * what was lost, and makes the repair harder: so nothing is.
 */
export class LogEnd {
  readonly #ports: LogEndPorts;
  #problem: string | undefined;
  /** Connections that were lost before it was last seen. Servers are exchanged behind a connection that breaks. */
  #lossesSeen = -1;
  #seenAt = -Infinity;
  #looking: Promise<boolean> | undefined;

  constructor(ports: LogEndPorts) {
    this.#ports = ports;
  }

  /** What is wrong and how to mend it; undefined while the log is whole. @throws {DatabaseUnavailable} @throws {LogUnavailable} */
  async look(): Promise<string | undefined> {
    const { log, database, projections, transport, clock, logger } = this.#ports;
    const losses = transport.losses();
    const before = this.#problem;
    this.#problem = (await findLostEnd(database, log, projections))?.message;
    this.#lossesSeen = losses;
    this.#seenAt = clock.monotonicMs();
    if (this.#problem !== undefined && before === undefined) logger.error({ problem: this.#problem }, 'commands are refused');
    return this.#problem;
  }

  /** For each try of a command. Mostly nothing has changed, and it answers at once. False also where nobody can tell in time. */
  canAppend(): boolean | Promise<boolean> {
    const { transport, clock } = this.#ports;
    const isSeen = transport.losses() === this.#lossesSeen;
    if (isSeen && this.#problem === undefined) return true;
    if (isSeen && clock.monotonicMs() - this.#seenAt < lookAgainMs) return false;
    this.#looking ??= this.#lookUntilKnown().finally(() => (this.#looking = undefined));
    return this.#looking;
  }

  async #lookUntilKnown(): Promise<boolean> {
    const { clock } = this.#ports;
    const giveUpAt = clock.monotonicMs() + unknownMs;
    while (clock.monotonicMs() < giveUpAt) {
      try {
        return (await this.look()) === undefined;
      } catch {
        await clock.sleep(unknownStepMs);
      }
    }
    return false;
  }
}
