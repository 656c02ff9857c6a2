import { limits } from '../../../config/limits.ts';
import type { EventLog } from '../../../events/event-log.ts';
import { unpackCommitNumber, unpackPosition } from '../../../events/position.ts';
import { apiError } from '../../../gateway/errors.ts';
import type { Clock } from '../../../platform/clock.ts';
import type { Database } from '../../../projections/postgres/database.ts';
import type { SchemaName } from '../../../projections/projection.ts';
import type { CaughtUp } from '../../../projections/runner/caught-up.ts';
import { live } from '../../model/sql/live-schema.ts';
import { extensionProjectionName } from './schemas.ts';

// An extension's tables do not affect readiness, so a gateway receives requests while they are incomplete. Reading them would give wrong
// totals and reveal deleted posts. They are therefore readable only while they keep up with the core tables.

export interface FreshnessPorts {
  readonly database: Database;
  readonly log: Pick<EventLog, 'id' | 'dense'>;
  readonly caughtUp: CaughtUp;
  readonly clock: Clock;
}

/** How long a successful check is reused. */
const cacheMs = 1_000;

const progressSql = `select coalesce(place, 0) as own, coalesce((select place from starling.checkpoints where projection = '${live}'), 0) as core,
    exists (select from starling.leases where projection = $1 and expires_at >= clock_timestamp() and stopped_by is null) as running
  from starling.checkpoints where projection = $1`;

const notRunning = () => apiError('NOT_CAUGHT_UP', "The extension's tables are not being updated. Try again later.");
const building = () => apiError('NOT_CAUGHT_UP', "The extension's tables are still being built. Try again later.");

/** Returns a function that throws NOT_CAUGHT_UP unless the tables are readable. Concurrent calls share one check. */
export function createFreshnessCheck(schema: SchemaName, { database, log, caughtUp, clock }: FreshnessPorts): () => Promise<void> {
  let freshUntil = -Infinity;
  let checking: Promise<void> | undefined;
  /** The commit for which a check last waited in vain. Later checks fail immediately until it has been reached. */
  let missedCommit = 0;

  async function check(): Promise<void> {
    const statement = { name: 'find extension progress', text: progressSql, values: [schema] };
    const [progress] = await database.query<{ own: string; core: string; running: boolean }>(statement);
    if (progress === undefined) throw notRunning();
    const [own, core] = [unpackCommitNumber(progress.own), unpackCommitNumber(progress.core)];
    if (own < core) {
      if (!progress.running) throw notRunning();
      if (own < missedCommit || (log.dense && core - own > limits.readyLagCommitsMax)) throw building();
      if (!(await caughtUp.waitFor([extensionProjectionName], unpackPosition(log.id, progress.core), limits.extensionLagMaxMs))) {
        missedCommit = core;
        throw building();
      }
    }
    freshUntil = clock.monotonicMs() + cacheMs;
  }

  return async () => {
    if (clock.monotonicMs() >= freshUntil) await (checking ??= check().finally(() => (checking = undefined)));
  };
}
