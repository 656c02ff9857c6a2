import { limits } from '../../../config/limits.ts';
import type { LogId } from '../../../events/ids.ts';
import { unpackPosition } from '../../../events/position.ts';
import { apiError, retryAfterMs } from '../../../gateway/errors.ts';
import { serverMessage } from '../../../i18n/server-message.ts';
import type { Clock } from '../../../platform/clock.ts';
import { Semaphore } from '../../../platform/semaphore.ts';
import { runAll, type Database, type Queryable } from '../../../projections/postgres/database.ts';
import type { CaughtUp } from '../../../projections/runner/caught-up.ts';
import { live } from '../../model/sql/live-schema.ts';
import { searchProjection, searchSchema } from './projection.ts';
import { wordTables } from './tables.ts';

// The search index does not affect readiness, so a gateway receives searches while it is incomplete, stalled or locked. They then fail
// without delaying other requests.

interface Ports {
  readonly database: Database;
  readonly logId: LogId;
  readonly caughtUp: CaughtUp;
  readonly clock: Clock;
}

const checkpointSql = (schema: string): string => `coalesce((select place from starling.checkpoints where projection = '${schema}'), 0)`;

/**
 * The timeout is below the pool's response timeout, which would replace every connection. The index is locked first, so that a blocked
 * search holds no lock on the other read models.
 */
const lockIndex = [
  { text: `set local lock_timeout = ${limits.searchQueueTimeoutMs}` },
  { text: `lock table ${wordTables.map(({ name }) => `${searchSchema}.${name}`).join(', ')} in access share mode` },
];

const overloaded = (): Error => apiError('OVERLOADED', undefined, { retryAfterMs });

/** A gateway's access to the search index for posts. */
export class SearchIndexReader {
  readonly #ports: Ports;
  readonly #connections: Semaphore;

  constructor(ports: Ports) {
    this.#ports = ports;
    this.#connections = new Semaphore(Math.ceil(ports.database.poolSize * limits.searchConnectionShareMax));
  }

  /**
   * Waits until the index includes everything that the `network` read model includes now. Whatever a client has written or read is then
   * searchable, even if it cannot send `atLeast`, and mutations never have to wait for the index.
   * @throws NOT_CAUGHT_UP
   */
  async waitUntilCurrent(): Promise<void> {
    const { caughtUp, logId } = this.#ports;
    const { network, search } = await this.#readCheckpoints();
    if (BigInt(search) >= BigInt(network)) return;
    await caughtUp.waitFor([searchProjection.name], unpackPosition(logId, network), limits.caughtUpTimeoutMs);
    // Ask the database again, because the cached position is too high if the index was dropped and another node is rebuilding it.
    if (BigInt((await this.#readCheckpoints()).search) < BigInt(network))
      throw apiError('NOT_CAUGHT_UP', serverMessage('error.searchNotCaughtUp'));
  }

  /**
   * Runs queries on the share of the connections that searches may use.
   * @throws OVERLOADED if other searches keep that share busy.
   */
  async read<Result>(work: (db: Queryable) => Promise<Result>): Promise<Result> {
    const { database, clock } = this.#ports;
    if (this.#connections.size >= limits.searchesPendingMax) throw overloaded();
    const startBy = clock.monotonicMs() + limits.searchQueueTimeoutMs;
    return this.#connections.run(() => {
      if (clock.monotonicMs() > startBy) throw overloaded();
      return database.transaction({ readOnly: true, deferring: true, isSmall: true }, async (db) => {
        await runAll(db, lockIndex);
        return work(db);
      });
    });
  }

  async #readCheckpoints(): Promise<Record<'network' | 'search', string>> {
    const text = `select ${checkpointSql(live)} as network, ${checkpointSql(searchSchema)} as search`;
    const [found] = await this.#ports.database.query<Record<'network' | 'search', string>>({ name: 'search-checkpoints', text });
    return found!;
  }
}
