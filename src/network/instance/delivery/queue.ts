import { exponentialBackoffMs } from '../../../platform/backoff.ts';
import { limits } from '../../../config/limits.ts';
import { textArray, type Database, type Queryable } from '../../../projections/postgres/database.ts';
import { printableReason } from '../health/describe.ts';

// The delivery queue, for messages that gateways send to other systems in any order.
//
// A job is a row. A gateway leases it by moving `due_at` into the future, and deletes it after sending. If the gateway dies, the lease runs out and
// another one takes the job, so delivery is at least once. All times come from PostgreSQL, the one clock that gateways share.
//
// Each destination has a circuit breaker. When it is unavailable, all its jobs are paused on all gateways. After the pause a single job probes it:
// a success releases the other jobs, and a failure doubles the pause.
//
// Each kind of job has its own table, with typed columns and foreign keys. During a rolling upgrade, nodes of both versions lease the
// same rows.

/** Describes one kind of job. The SQL fragments refer to its table as `job`. */
export interface QueueDefinition {
  readonly name: string;
  /** Must have the columns `id`, `attempts` and `due_at`. */
  readonly table: string;
  readonly joins?: string;
  /** The columns of the payload. */
  readonly columns: string;
  /** A condition that excludes expired and cancelled jobs. */
  readonly deliverable: string;
  /** Jobs with the same destination are paused together. */
  readonly destination: string;
  /** A gateway sends one job of each lane at a time, so a slow lane cannot occupy all its capacity. */
  readonly lane: string;
  readonly orderBy: string;
  readonly backoffMsMax: number;
}

export interface Lease {
  readonly id: string;
  /** Includes the current attempt. */
  readonly attempts: number;
  readonly destination: string;
  readonly lane: string;
  /** The destination's consecutive failures before this attempt, and the time since the first of them. */
  readonly failures: number;
  readonly failingForMs: number;
  /** Identifies the lease, so that a gateway that has lost it cannot reschedule the job. */
  readonly leasedUntil: string;
}

export type AttemptResult =
  /** The destination works, and the job is finished. */
  | { readonly type: 'done' }
  /** The job is no longer needed. */
  | { readonly type: 'discard' }
  /** Only this job has to wait. */
  | { readonly type: 'retry'; readonly retryAfterMs?: number | undefined }
  /** The destination will never accept this job. That counts as a failure, but pauses nothing. */
  | { readonly type: 'rejected'; readonly reason: string }
  /** All jobs of the destination have to wait. */
  | { readonly type: 'unavailable'; readonly reason: string; readonly retryAfterMs?: number | undefined };

export interface DeliveryQueue<Payload> {
  readonly name: string;
  /** Takes the next job that is due, outside `busyLanes`. */
  lease(leaseMs: number, busyLanes: readonly string[]): Promise<(Payload & Lease) | undefined>;
  settle(lease: Lease, result: AttemptResult): Promise<void>;
  /** Postpones the jobs of paused destinations, so that `lease` need not scan past a growing backlog. */
  parkPausedJobs(): Promise<void>;
  /** Lets the next job probe its destination at once. */
  endPauses(): Promise<void>;
}

const destinations = 'starling.delivery_destinations';
const fromNow = (ms: string): string => `now() + ${ms}::float8 * interval '1 ms'`;

export function createDeliveryQueue<Payload extends object>(database: Database, definition: QueueDefinition): DeliveryQueue<Payload> {
  const { name, table, joins = '', columns, deliverable, destination, lane, orderBy, backoffMsMax } = definition;
  const jobs = `${table} job ${joins} left join ${destinations} breaker on breaker.queue = $1 and breaker.destination = ${destination}`;
  const backoffMs = (failures: number): number => exponentialBackoffMs(failures, limits.deliveryBackoffMsMin, backoffMsMax);

  async function remove(db: Queryable, { id }: Lease): Promise<void> {
    await db.query({ name: `remove-${name}`, text: `delete from ${table} where id = $1`, values: [id] });
  }

  async function postpone(db: Queryable, { id, leasedUntil }: Lease, ms: number): Promise<void> {
    await db.query({
      text: `update ${table} set due_at = ${fromNow('$3')} where id = $1 and due_at = $2`,
      values: [id, leasedUntil, ms],
    });
  }

  async function recordFailure(db: Queryable, lease: Lease, reason: string, pauseMs: number): Promise<void> {
    await db.query({
      text: `insert into ${destinations} as breaker (queue, destination, last_error, paused_until, expires_at)
        values ($1, $2, $3, ${fromNow('$4')}, ${fromNow('$5')})
        on conflict (queue, destination) do update set failures = breaker.failures + 1, last_error = excluded.last_error,
          paused_until = greatest(breaker.paused_until, excluded.paused_until), probe_until = nullif(breaker.probe_until, $6),
          expires_at = excluded.expires_at`,
      values: [name, lease.destination, printableReason(reason), pauseMs, limits.deliveryFailuresKeptMs, lease.leasedUntil],
    });
  }

  /** Only the probe can close the breaker: a job that was already in flight must not cancel a pause that began after it. */
  async function endProbe(db: Queryable, lease: Lease, hasRecovered: boolean): Promise<void> {
    if (lease.failures === 0) return;
    const change = hasRecovered ? `delete from ${destinations}` : `update ${destinations} set probe_until = null`;
    await db.query({
      text: `${change} where queue = $1 and destination = $2 and probe_until = $3`,
      values: [name, lease.destination, lease.leasedUntil],
    });
  }

  async function apply(db: Queryable, lease: Lease, result: AttemptResult): Promise<void> {
    switch (result.type) {
      case 'done':
      case 'discard':
        await remove(db, lease);
        return endProbe(db, lease, result.type === 'done');
      case 'retry':
        await postpone(db, lease, Math.max(backoffMs(lease.attempts), result.retryAfterMs ?? 0));
        return endProbe(db, lease, false);
      case 'rejected':
        await remove(db, lease);
        return recordFailure(db, lease, result.reason, 0);
      case 'unavailable': {
        const pauseMs = Math.max(backoffMs(lease.failures + 1), Math.min(result.retryAfterMs ?? 0, limits.deliveryRetryAfterMsMax));
        // The job also backs off by itself, in case it is the cause: otherwise it would pause the destination after every success.
        await postpone(db, lease, Math.max(pauseMs, backoffMs(lease.attempts)));
        return recordFailure(db, lease, result.reason, pauseMs);
      }
    }
  }

  return {
    name,

    async lease(leaseMs, busyLanes) {
      // Two gateways may pick different jobs of one failing destination. Only one of them wins the update of `probe_until`.
      const [job] = await database.query<Payload & Lease>({
        name: `lease-${name}`,
        text: `with next as (
            select job.id, ${columns}, ${destination} as destination, ${lane} as lane, coalesce(failures, 0) as failures,
              coalesce(extract(epoch from now() - failing_since) * 1000, 0)::float8 as "failingForMs"
            from ${jobs}
            where job.due_at <= now() and (${deliverable}) and ${lane} <> all($3::text[])
              and (greatest(paused_until, probe_until) > now()) is not true
            order by ${orderBy} limit 1 for update of job skip locked),
          probe as (
            update ${destinations} breaker set probe_until = ${fromNow('$2')} from next
            where queue = $1 and breaker.destination = next.destination and greatest(paused_until, probe_until) <= now() returning 1)
          update ${table} job set attempts = job.attempts + 1, due_at = ${fromNow('$2')} from next
          where job.id = next.id and (next.failures = 0 or exists (select from probe))
          returning next.*, job.attempts, job.due_at::text as "leasedUntil"`,
        values: [name, leaseMs, textArray(busyLanes)],
      });
      return job;
    },

    settle(lease, result) {
      const isOneStatement = lease.failures === 0 && !('reason' in result);
      return isOneStatement ? apply(database, lease, result) : database.transaction({}, (db) => apply(db, lease, result));
    },

    async parkPausedJobs() {
      await database.query({
        name: `park-${name}`,
        text: `with paused as (
            select job.id, paused_until from ${jobs} where job.due_at <= now() and paused_until > now() for update of job skip locked)
          update ${table} job set due_at = paused_until from paused where job.id = paused.id`,
        values: [name],
      });
    },

    async endPauses() {
      await database.query({ text: `update ${destinations} set paused_until = now() where queue = $1`, values: [name] });
    },
  };
}
