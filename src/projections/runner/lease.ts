import type { Clock } from '../../platform/clock.ts';
import type { Logger } from '../../platform/logger.ts';
import { DatabaseUnavailable, type Database } from '../postgres/database.ts';
import type { SchemaName } from '../projection.ts';

// Only the node that holds a projection's lease applies it (Gray and Cheriton, 1989). Correctness does not depend on the lease: if two
// nodes ever write, the checkpoint's epoch fences one of them off.
//
// A lease expires if it is not renewed in time. It is also free as soon as the holder has no database connections left, as after a kill.
// The new holder first terminates a failed holder's connections, because a process that is suspended inside a transaction keeps its
// locks. A lease can also move between two healthy nodes: see ../balancing.

/** A lease that is not renewed for this long is free. */
export const leaseMs = 3_000;

/** How often the holder renews its lease. */
export const leaseRenewMs = 1_000;

/**
 * The lease of a standalone node, which no other node waits for. Each renewal syncs the disk, so it is renewed only when a third of it has
 * passed or its report has changed. The node's next start ignores it.
 */
const standaloneLeaseMs = 600_000;

/** Under load the rate changes every second. A standalone node stores it at most this often, which is the period that it averages. */
const standaloneRateMs = 5_000;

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
  /** Renews immediately, to publish a new report or to find out whether the lease is lost. */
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
  readonly isStandalone?: boolean | undefined;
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
  if (isPartitioned() || (await isHeldElsewhere(options))) return undefined;
  const before = await takeOver(options);
  if (before === 'held') return undefined;
  if (before !== undefined && before.nodeId !== nodeId) {
    logger.info({ before: before.nodeId }, 'took over the projection');
    await terminateSessions(options, before);
  }
  const lost = new AbortController();
  const released = new AbortController();
  const durationMs = options.isStandalone ? standaloneLeaseMs : leaseMs;
  let renewedAt = clock.monotonicMs();
  // Unlike the monotonic clock, the wall clock keeps up with the database's while the machine is suspended.
  let stored: { readonly report: LeaseReport; readonly at: number } | undefined;
  function isRenewalDue(): boolean {
    const { stoppedBy, eventsPerSecond } = options.getReport();
    if (!options.isStandalone || stored === undefined || stored.report.stoppedBy !== stoppedBy) return true;
    const intervalMs = stored.report.eventsPerSecond === eventsPerSecond ? standaloneLeaseMs / 3 : standaloneRateMs;
    return Math.abs(clock.now() - stored.at) > intervalMs;
  }

  async function renew(): Promise<void> {
    const report = options.getReport();
    const renewed = await database.query({
      name: 'renew lease',
      text: `update starling.leases set expires_at = clock_timestamp() + $3 * interval '1 ms', events_per_second = $4, stopped_by = $5
             where projection = $1 and node_id = $2 returning 1`,
      values: [projection, nodeId, durationMs, report.eventsPerSecond, report.stoppedBy],
    });
    if (renewed.length > 0) {
      [renewedAt, stored] = [clock.monotonicMs(), { report, at: clock.now() }];
      return;
    }
    if (clock.monotonicMs() - renewedAt < leaseMs) logger.info({}, 'the projection has moved to another node');
    else logger.warn({}, 'lost the projection lease to another node');
    lost.abort();
  }

  /** The lease may expire while the database is unavailable. That is safe, because nothing can be written then either. */
  const tryToRenew = () => renew().catch((cause: unknown) => logger.warn({ error: String(cause) }, 'the lease could not be renewed'));

  async function renewLoop(): Promise<void> {
    const done = AbortSignal.any([lost.signal, released.signal]);
    while (!done.aborted) {
      await clock.sleep(leaseRenewMs, done);
      if (done.aborted) return;
      if (isPartitioned()) {
        logger.warn({}, 'this node is partitioned; giving up the projection lease');
        lost.abort();
      } else if (isRenewalDue()) await tryToRenew();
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

/** Whether no other node can share this node's log and database. */
export const isStandalone = ({ transport, eventLog }: { readonly transport: string; readonly eventLog: string }): boolean =>
  transport === 'local' && eventLog === 'lmdb';

/** Ends the long leases that a killed standalone node has left, so that no job waits for their holder. */
export async function endAbandonedLeases(database: Database, nodeId: string): Promise<void> {
  await database.query({
    text: `update starling.leases set expires_at = '-infinity'
           where node_id <> $1 and expires_at > clock_timestamp() + interval '${2 * leaseMs} ms'`,
    values: [nodeId],
  });
}

const hasSessions = (name: string): string =>
  `exists (select from pg_stat_activity where application_name = ${name} and datname = current_database())`;

/** A condition on a row of `starling.leases`. An expiry far in the future is a standalone node's, or was written while the clock was ahead. */
const isHeldSql = `(expires_at between clock_timestamp() and clock_timestamp() + interval '${2 * leaseMs} ms'
  and (not seen or ${hasSessions(`'${connectionName('')}' || node_id`)}))`;

/** Takes no lock, so a node that freezes while it polls cannot block the holder's renewals. */
async function isHeldElsewhere({ database, projection, nodeId }: LeaseOptions): Promise<boolean> {
  const held = await database.query({
    name: 'poll lease',
    text: `select from starling.leases where projection = $1 and node_id <> $2 and ${isHeldSql}`,
    values: [projection, nodeId],
  });
  return held.length > 0;
}

interface PreviousHolder {
  readonly nodeId: string;
  /** It released the lease, or it still renews another one. */
  readonly isAlive: boolean;
}

/** Takes the lease and returns its previous holder, if any. Returns `held` if a live node has it, or the rows have a different version. */
async function takeOver({ database, projection, version, nodeId }: LeaseOptions): Promise<PreviousHolder | 'held' | undefined> {
  return database.transaction({}, async (db) => {
    const others = await db.query({
      text: 'select from starling.checkpoints where projection = $1 and version <> $2',
      values: [projection, version],
    });
    if (others.length > 0) return 'held';
    const values = [projection, nodeId, leaseMs, connectionName(nodeId)];
    const inserted = await db.query({
      text: `insert into starling.leases (projection, node_id, expires_at, seen)
             values ($1, $2, clock_timestamp() + $3 * interval '1 ms', ${hasSessions('$4')}) on conflict do nothing returning 1`,
      values,
    });
    if (inserted.length > 0) return undefined;
    const [holder] = await db.query<PreviousHolder & { isHeld: boolean }>({
      // When the first lease of a frozen node expires, its others have at most `leaseRenewMs` left.
      text: `select node_id as "nodeId", ${isHeldSql} as "isHeld", expires_at = '-infinity' or exists (
                 select from starling.leases other where other.node_id = leases.node_id and other.projection <> $1
                   and other.expires_at > clock_timestamp() + interval '${leaseMs / 2} ms') as "isAlive"
             from starling.leases where projection = $1 for update`,
      values: [projection],
    });
    if (holder!.nodeId !== nodeId && holder!.isHeld) return 'held';
    await db.query({
      text: `update starling.leases
             set node_id = $2, expires_at = clock_timestamp() + $3 * interval '1 ms', seen = ${hasSessions('$4')}, stopped_by = null
             where projection = $1`,
      values,
    });
    return holder;
  });
}

/**
 * A node that is alive needs its connections for other projections, so it loses only the one that has locked this checkpoint, if any.
 * Ignores permission errors, because the server terminates the sessions itself after `leaseIdleInTransactionMs`.
 */
async function terminateSessions({ database, projection }: LeaseOptions, { nodeId, isAlive }: PreviousHolder): Promise<void> {
  await database
    .query({
      text: `select pg_terminate_backend(pid) from pg_stat_activity where application_name = $1 and datname = current_database()
               and (not $2 or backend_xid = (select xmax from starling.checkpoints where projection = $3))`,
      values: [connectionName(nodeId), isAlive, projection],
    })
    .catch((cause: unknown) => {
      if (cause instanceof DatabaseUnavailable) throw cause;
    });
}
