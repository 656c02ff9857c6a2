import type { EventLog } from '../../events/event-log.ts';
import { settlesWithin, type Clock } from '../../platform/clock.ts';
import type { Queryable } from '../postgres/database.ts';
import type { Projection } from '../projection.ts';
import type { CaughtUp } from './caught-up.ts';

// A read model that is built from the start of the log passes through every earlier state, with former passwords, roles and deleted posts.
// Its checkpoint is therefore marked until it first reaches the end of the log, and gateways refuse requests meanwhile. A read model that
// merely lags keeps serving.

/** Returns whether the read model can serve, after waiting briefly if it cannot. Once it can, this costs no query. It never rejects. */
export type IsBuilt = () => true | Promise<boolean>;

interface Ports {
  readonly log: EventLog;
  readonly database: Queryable;
  readonly caughtUp: CaughtUp;
  readonly clock: Clock;
}

export function watchInitialBuild({ log, database, caughtUp, clock }: Ports, { name, schema }: Projection, waitMs: number): IsBuilt {
  /** `positions` is replaced whenever the database may have been lost, which invalidates the result. */
  let builtFor: CaughtUp['positions'];
  let isBuilding = false;
  let checking: Promise<boolean> | undefined;

  async function check(): Promise<void> {
    const { positions } = caughtUp;
    const built = await database.query({
      text: 'select from starling.checkpoints where projection = $1 and not is_building',
      values: [schema],
    });
    if (built.length === 0) {
      isBuilding = true;
      const tail = await log.tail();
      if (tail && !(await caughtUp.waitFor([name], tail.position, waitMs))) return;
      await database.query({ text: 'update starling.checkpoints set is_building = false where projection = $1', values: [schema] });
    }
    [isBuilding, builtFor] = [false, positions];
  }

  // While the database is unavailable, the last result applies, so that requests fail or succeed as in any other outage.
  return () => {
    if (!isBuilding && builtFor !== undefined && (caughtUp.positions ?? builtFor) === builtFor) return true;
    return (checking ??= settlesWithin(waitMs, check(), clock).then((hasSettled) => {
      checking = undefined;
      return hasSettled && !isBuilding;
    }));
  };
}
