import type { Clock } from '../../platform/clock.ts';
import type { Logger } from '../../platform/logger.ts';
import { DatabaseUnavailable } from '../postgres/database.ts';
import type { Database } from '../postgres/database.ts';
import type { SchemaName } from '../projection.ts';

// One node at a time applies a projection: the one that holds its lease (Gray and Cheriton, 1989). If two ever did, the epochs of the checkpoints would
// refuse one of them.
//
// A lease ends when it is not renewed in time. It ends at once when the holder has no connection left, as after a kill.
// The next holder first ends the connections of the one before: a process that was stopped inside a transaction would keep its locks.

/** A lease that is not renewed for this long is free. */
const leaseMs = 3_000;

/** How often the holder renews its lease. */
export const leaseRenewMs = 1_000;

/** The server ends a transaction that idles for this long. It does so also where the next holder has no right to. */
export const leaseIdleInTransactionMs = 3_000;

/** The name of a node's connections. By it others see whether the node lives. */
export const sessionName = (nodeId: string): string => `starling projections ${nodeId}`;

/** What the holder writes down with each renewal, for all nodes to read. */
export interface LeaseReport {
  readonly eventsPerSecond: number;
  readonly stoppedBy: string | null;
}

export interface Lease {
  /** Aborts when another node has the lease, or should have it. */
  readonly lost: AbortSignal;
  /** Renews now, to write down a new report. */
  report(): Promise<void>;
  /** Gives the lease up, so that the next holder need not wait. */
  release(): Promise<void>;
}

export interface LeaseOptions {
  readonly database: Database;
  /** The schema of the rows. Those of another version have a lease of their own. */
  readonly projection: SchemaName;
  /** The version of this node's code. Rows of another version are left to nodes that have it. */
  readonly version: number;
  readonly nodeId: string;
  readonly clock: Clock;
  readonly logger: Logger;
  describe(): LeaseReport;
  /** This node is cut off from the cluster. It leaves the lease to a node that is not. */
  isCutOff(): boolean;
}

/** Tries once to take the lease, and then renews it until it is lost or released. Undefined if it is not free. @throws {DatabaseUnavailable} */
export async function acquireLease(options: LeaseOptions): Promise<Lease | undefined> {
  const { database, projection, nodeId, clock, logger, isCutOff } = options;
  if (isCutOff()) return undefined;
  const before = await takeOver(options);
  if (before === 'held') return undefined;
  if (before !== undefined && before !== nodeId) {
    logger.info({ before }, 'took the projection over');
    await endSessions(database, before);
  }
  const lost = new AbortController();
  const released = new AbortController();

  async function renew(): Promise<void> {
    const { eventsPerSecond, stoppedBy } = options.describe();
    const mine = await database.query({
      name: 'renew lease',
      text: `update starling.leases set expires_at = clock_timestamp() + $3 * interval '1 ms', events_per_second = $4, stopped_by = $5
             where projection = $1 and node_id = $2 returning 1`,
      values: [projection, nodeId, leaseMs, eventsPerSecond, stoppedBy],
    });
    if (mine.length > 0) return;
    logger.warn({}, 'the lease of this projection has gone to another node');
    lost.abort();
  }

  /** While the database is away, the lease may be lost or not. Nothing can be written in the meantime. */
  const tryToRenew = () => renew().catch((cause: unknown) => logger.warn({ error: String(cause) }, 'the lease could not be renewed'));

  async function keep(): Promise<void> {
    const over = AbortSignal.any([lost.signal, released.signal]);
    while (!over.aborted) {
      await clock.sleep(leaseRenewMs, over);
      if (over.aborted) return;
      if (!isCutOff()) await tryToRenew();
      else {
        logger.warn({}, 'this node is cut off, and leaves this projection to others');
        lost.abort();
      }
    }
  }
  const keeping = keep();

  return {
    lost: lost.signal,
    report: tryToRenew,
    async release() {
      released.abort();
      await keeping;
      await database
        .query({
          text: `update starling.leases set expires_at = '-infinity' where projection = $1 and node_id = $2`,
          values: [projection, nodeId],
        })
        .catch((cause: unknown) => logger.debug({ error: String(cause) }, 'the lease could not be given up, and ends by itself'));
    },
  };
}

/** Returns who had the lease before, undefined for nobody. `held`: a node that lives has it, or the rows are of another version. */
async function takeOver({ database, projection, version, nodeId }: LeaseOptions): Promise<string | undefined> {
  return database.transaction({}, async (session) => {
    const others = await session.query({
      text: 'select from starling.checkpoints where projection = $1 and version <> $2',
      values: [projection, version],
    });
    if (others.length > 0) return 'held';
    const seen = `exists (select from pg_stat_activity where application_name = $1 and datname = current_database())`;
    const [self] = await session.query<{ seen: boolean }>({ text: `select ${seen} as seen`, values: [sessionName(nodeId)] });
    const values = [projection, nodeId, leaseMs, self!.seen];
    const made = await session.query({
      text: `insert into starling.leases (projection, node_id, expires_at, seen) values ($1, $2, clock_timestamp() + $3 * interval '1 ms', $4)
             on conflict do nothing returning 1`,
      values,
    });
    if (made.length > 0) return undefined;
    const [found] = await session.query<{ node_id: string; expired: boolean; seen: boolean }>({
      // A lease that ends much later than one from now was renewed by a clock that ran ahead.
      text: `select node_id, expires_at not between clock_timestamp() and clock_timestamp() + 2 * $2 * interval '1 ms' as expired, seen
             from starling.leases where projection = $1 for update`,
      values: [projection, leaseMs],
    });
    const { node_id: holder, expired } = found!;
    if (holder !== nodeId && !expired) {
      const [alive] = await session.query<{ seen: boolean }>({ text: `select ${seen} as seen`, values: [sessionName(holder)] });
      if (!found!.seen || alive!.seen) return 'held';
    }
    await session.query({
      text: `update starling.leases set node_id = $2, expires_at = clock_timestamp() + $3 * interval '1 ms', seen = $4, stopped_by = null
             where projection = $1`,
      values,
    });
    return holder;
  });
}

/** A role without the right to end them waits until the server does, after `leaseIdleInTransactionMs`. */
async function endSessions(database: Database, nodeId: string): Promise<void> {
  await database
    .query({
      text: 'select pg_terminate_backend(pid) from pg_stat_activity where application_name = $1 and datname = current_database()',
      values: [sessionName(nodeId)],
    })
    .catch((cause: unknown) => {
      if (cause instanceof DatabaseUnavailable) throw cause;
    });
}
