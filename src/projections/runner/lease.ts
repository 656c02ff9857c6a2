import type { Clock } from '../../platform/clock.ts';
import type { Logger } from '../../platform/logger.ts';
import { DatabaseUnavailable } from '../postgres/database.ts';
import type { Database } from '../postgres/database.ts';
import type { SchemaName } from '../projection.ts';

// Only the node that holds a projection's lease applies it (Gray and Cheriton, 1989). Correctness does not depend on the lease: if two
// nodes ever write, the checkpoint's epoch fences one of them off.
//
// A lease expires if it is not renewed in time. It is also free as soon as the holder has no database connections left, as after a kill.
// The new holder first terminates the previous holder's connections, because a process that is suspended inside a transaction keeps its
// locks.

/** A lease that is not renewed for this long is free. */
const leaseMs = 3_000;

/** How often the holder renews its lease. */
export const leaseRenewMs = 1_000;

/**
 * The server terminates transactions that are idle for this long, which frees their locks even if the new holder lacks the privilege to do
 * so.
 */
export const leaseIdleInTransactionMs = 3_000;

/** The `application_name` of a node's connections. Other nodes look for it to check whether the node is alive. */
export const connectionName = (nodeId: string): string => `starling projections ${nodeId}`;

/** The status that the holder stores with each renewal, for all nodes to read. */
export interface LeaseReport {
  readonly eventsPerSecond: number;
  readonly stoppedBy: string | null;
}

export interface Lease {
  /** Aborts when another node has taken the lease, or this node is partitioned. */
  readonly lost: AbortSignal;
  /** Renews immediately, to publish a new report. */
  report(): Promise<void>;
  /** Releases the lease, so that the next holder need not wait for it to expire. */
  release(): Promise<void>;
}

export interface LeaseOptions {
  readonly database: Database;
  /** The projection's schema. Each version has its own schema, and therefore its own lease. */
  readonly projection: SchemaName;
  /** The projection version that this node runs. It does not acquire the lease for rows of a different version. */
  readonly version: number;
  readonly nodeId: string;
  readonly clock: Clock;
  readonly logger: Logger;
  getReport(): LeaseReport;
  /** Returns whether this node is partitioned from the cluster, in which case it leaves the lease to other nodes. */
  isPartitioned(): boolean;
}

/**
 * Tries once to acquire the lease, and returns undefined if it is unavailable. Otherwise renews it until it is lost or released.
 * @throws {DatabaseUnavailable}
 */
export async function acquireLease(options: LeaseOptions): Promise<Lease | undefined> {
  const { database, projection, nodeId, clock, logger, isPartitioned } = options;
  if (isPartitioned()) return undefined;
  const before = await takeOver(options);
  if (before === 'held') return undefined;
  if (before !== undefined && before !== nodeId) {
    logger.info({ before }, 'took over the projection');
    await terminateSessions(database, before);
  }
  const lost = new AbortController();
  const released = new AbortController();

  async function renew(): Promise<void> {
    const { eventsPerSecond, stoppedBy } = options.getReport();
    const renewed = await database.query({
      name: 'renew lease',
      text: `update starling.leases set expires_at = clock_timestamp() + $3 * interval '1 ms', events_per_second = $4, stopped_by = $5
             where projection = $1 and node_id = $2 returning 1`,
      values: [projection, nodeId, leaseMs, eventsPerSecond, stoppedBy],
    });
    if (renewed.length > 0) return;
    logger.warn({}, 'lost the projection lease to another node');
    lost.abort();
  }

  /** The lease may expire while the database is unavailable. That is safe, because nothing can be written then either. */
  const tryToRenew = () => renew().catch((cause: unknown) => logger.warn({ error: String(cause) }, 'the lease could not be renewed'));

  async function renewLoop(): Promise<void> {
    const done = AbortSignal.any([lost.signal, released.signal]);
    while (!done.aborted) {
      await clock.sleep(leaseRenewMs, done);
      if (done.aborted) return;
      if (!isPartitioned()) await tryToRenew();
      else {
        logger.warn({}, 'this node is partitioned; giving up the projection lease');
        lost.abort();
      }
    }
  }
  const renewing = renewLoop();

  return {
    lost: lost.signal,
    report: tryToRenew,
    async release() {
      released.abort();
      await renewing;
      await database
        .query({
          text: `update starling.leases set expires_at = '-infinity' where projection = $1 and node_id = $2`,
          values: [projection, nodeId],
        })
        .catch((cause: unknown) => logger.debug({ error: String(cause) }, 'cannot release the lease; it will expire instead'));
    },
  };
}

/** Takes the lease and returns its previous holder, if any. Returns `held` if a live node has it, or the rows have a different version. */
async function takeOver({ database, projection, version, nodeId }: LeaseOptions): Promise<string | undefined> {
  return database.transaction({}, async (db) => {
    const others = await db.query({
      text: 'select from starling.checkpoints where projection = $1 and version <> $2',
      values: [projection, version],
    });
    if (others.length > 0) return 'held';
    const seen = `exists (select from pg_stat_activity where application_name = $1 and datname = current_database())`;
    const [self] = await db.query<{ seen: boolean }>({ text: `select ${seen} as seen`, values: [connectionName(nodeId)] });
    const values = [projection, nodeId, leaseMs, self!.seen];
    const inserted = await db.query({
      text: `insert into starling.leases (projection, node_id, expires_at, seen) values ($1, $2, clock_timestamp() + $3 * interval '1 ms', $4)
             on conflict do nothing returning 1`,
      values,
    });
    if (inserted.length > 0) return undefined;
    const [found] = await db.query<{ node_id: string; expired: boolean; seen: boolean }>({
      // An expiry far in the future was written while the clock was ahead, so treat it as expired.
      text: `select node_id, expires_at not between clock_timestamp() and clock_timestamp() + 2 * $2 * interval '1 ms' as expired, seen
             from starling.leases where projection = $1 for update`,
      values: [projection, leaseMs],
    });
    const { node_id: holder, expired } = found!;
    if (holder !== nodeId && !expired) {
      const [alive] = await db.query<{ seen: boolean }>({ text: `select ${seen} as seen`, values: [connectionName(holder)] });
      if (!found!.seen || alive!.seen) return 'held';
    }
    await db.query({
      text: `update starling.leases set node_id = $2, expires_at = clock_timestamp() + $3 * interval '1 ms', seen = $4, stopped_by = null
             where projection = $1`,
      values,
    });
    return holder;
  });
}

/** Ignores permission errors, because the server terminates the sessions itself after `leaseIdleInTransactionMs`. */
async function terminateSessions(database: Database, nodeId: string): Promise<void> {
  await database
    .query({
      text: 'select pg_terminate_backend(pid) from pg_stat_activity where application_name = $1 and datname = current_database()',
      values: [connectionName(nodeId)],
    })
    .catch((cause: unknown) => {
      if (cause instanceof DatabaseUnavailable) throw cause;
    });
}
