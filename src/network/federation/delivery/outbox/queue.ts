import type { UserId } from '../../../../events/ids.ts';
import { packEventPosition } from '../../../../events/position.ts';
import { Semaphore } from '../../../../platform/semaphore.ts';
import { textArray, type Queryable } from '../../../../projections/postgres/database.ts';
import { printableReason } from '../../../instance/health/describe.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { isPeerFailing } from '../../stores/peers/queries.ts';

// The outbox differs from the delivery queue of email and Web Push in that order matters. A node therefore leases a whole host, and sends each
// sender's activities to it one after another. The lease is short and renewed, so another node takes over soon after a crash.

export interface Pending {
  readonly id: string;
  readonly host: string;
  readonly inbox: string;
  readonly sender: UserId | null;
  readonly publisher: string;
  readonly job: string;
  readonly topic: string;
  readonly isRetraction: boolean;
  /** It is a retraction or state. */
  readonly isLasting: boolean;
  readonly endsFollow: boolean;
  readonly attempts: number;
  readonly place: number;
  readonly time: number;
}

export interface LeasedHost {
  readonly host: string;
  readonly failures: number;
  /** It has accepted an activity in the last two hours, and has not been unavailable since. */
  readonly isWorking: boolean;
  /** Its last response was an error. */
  readonly hasRefused: boolean;
  /** For how long it is known to have been unavailable. */
  readonly failingMs: number | null;
  readonly wasSuspended: boolean;
}

/** The wait after a host has failed. */
export interface Pause {
  readonly ms: number;
  /** The part of it that also applies to new activities. It is absent while a single activity could be the cause. */
  readonly forAllMs?: number;
}

/** The outcome of one turn with a host. */
export interface Turn {
  hasDelivered: boolean;
  error?: string;
  pause?: Pause | undefined;
  /** A domain rule excludes the host. */
  isSuspended?: boolean;
}

export const leaseMs = 15_000;
/** How long the health of a host is kept once nothing waits for it. */
export const peerKeptMs = 30 * 24 * 3_600_000;
const turnSize = 64;
const probeCandidates = 8;
const [peers, deliveries] = ['starling.federation_peers', 'starling.federation_deliveries'];
const leaseEnd = `now() + interval '${leaseMs} ms'`;
/** While an activity waits for its retry, so do its sender's later ones on the same topic. */
const isReady = `host = $1 and expires_at > now()
  and concat(sender, topic) not in (select concat(sender, topic) from ${deliveries} where host = $1 and retry_at > now())`;

const pendingColumns = `id, host, inbox, sender, publisher, job, topic, is_retraction as "isRetraction", is_retraction or is_state as "isLasting",
  ends_follow as "endsFollow", attempts, place::float8, round(extract(epoch from created_at) * 1000)::float8 as time`;

export class OutboxQueue {
  readonly #database: Queryable;
  readonly #lease: string;
  /** Hundreds of hosts must not occupy the connections that requests need. */
  readonly #connections = new Semaphore(2);

  constructor(database: Queryable, lease: string) {
    this.#database = database;
    this.#lease = lease;
  }

  leaseHosts(healthyMax: number, failingMax: number, busy: readonly string[]): Promise<readonly LeasedHost[]> {
    const due = (condition: string, max: string): string => `array(select host from ${peers}
      where coalesce(leased_until, due_at) <= now() and ${condition} and host <> all($4::text[])
      order by coalesce(leased_until, due_at) limit ${max} for update skip locked)`;
    const text = `update ${peers} set lease = $1, leased_until = ${leaseEnd}, due_at = null
      where host = any(${due('failures = 0', '$2')} || ${due('failures > 0', '$3')})
      returning host, failures, (failures = 0 and delivered_at > now() - interval '2 hours') is true as "isWorking", ${isPeerFailing} as "hasRefused",
        (extract(epoch from now() - failing_since) * 1000)::float8 as "failingMs", suspended_at is not null as "wasSuspended"`;
    return this.#database.query({ name: 'lease-hosts', text, values: [this.#lease, healthyMax, failingMax, textArray(busy)] });
  }

  async renew(hosts: readonly string[]): Promise<void> {
    const text = `update ${peers} set leased_until = ${leaseEnd}
      where host in (select host from ${peers} where host = any($2::text[]) and lease = $1 for update skip locked)`;
    await this.#database.query({ text, values: [this.#lease, textArray(hosts)] });
  }

  next(host: string): Promise<readonly Pending[]> {
    const text = `select ${pendingColumns} from ${deliveries} delivery where ${isReady} order by delivery.place, number limit ${turnSize}`;
    return this.#query('next-deliveries', text, host);
  }

  /** Activities that a host may accept although others have failed: the newest one first, and then those of other kinds. */
  findProbes(host: string, failed: readonly Pending[]): Promise<readonly Pending[]> {
    const text = `select ${pendingColumns}
      from (select distinct on (sender, topic) * from ${deliveries} where ${isReady} order by sender, topic, place, number) head
      where id <> all($2::uuid[]) order by head.place = max(head.place) over () desc, publisher = $3, random() limit ${probeCandidates}`;
    return this.#query('find-probes', text, host, textArray(failed.map(({ id }) => id)), failed[0]!.publisher);
  }

  /** Returns false if another node has taken over the host. */
  async remove({ id, host, sender, endsFollow }: Pending, isDelivered: boolean): Promise<boolean> {
    // This comes first, so that a crash cannot leave the posts that were held back waiting.
    if (endsFollow)
      await this.#query(
        'release-held-posts',
        `update ${deliveries} set retry_at = null, attempts = 0 where host = $1 and sender = $2 and retry_at is not null and not is_retraction`,
        host,
        sender,
      );
    const text = `with removed as (delete from ${deliveries} where id = $1),
        confirmed as (delete from starling.federation_undelivered where $4 and delivery_id = $1)
      select from ${peers} where host = $2 and lease = $3`;
    return (await this.#query('remove-delivery', text, id, host, this.#lease, isDelivered)).length > 0;
  }

  async postpone({ id }: Pending, ms: number): Promise<void> {
    await this.#query(
      'postpone-delivery',
      `update ${deliveries} set attempts = attempts + 1, retry_at = now() + $2::float8 * interval '1 ms' where id = $1`,
      id,
      ms,
    );
  }

  /** Lets what the sender has queued for a host wait, without counting an attempt. */
  async throttle({ host, sender }: Pending, ms: number): Promise<void> {
    const text = `update ${deliveries} set retry_at = now() + $3::float8 * interval '1 ms'
      where host = $1 and sender is not distinct from $2 and (retry_at > now()) is not true`;
    await this.#query('throttle-deliveries', text, host, sender, ms);
  }

  /** Ends the waits of what the host has refused: the ends of follows of `followee`, or all retractions and state. */
  async retryLasting(host: string, followee: UserId | null): Promise<void> {
    const text = `update ${deliveries} set retry_at = null
      where host = $1 and retry_at is not null and (is_retraction or is_state) and ($2::uuid is null or (sender = $2 and ends_follow))`;
    await this.#query('retry-lasting', text, host, followee);
  }

  /** Keeps only what waits for the end of a suspension. If its first commit is given, that excludes the posts that were written since. */
  async dropNews(host: string, suspendedSince: number | undefined): Promise<void> {
    const text = `delete from ${deliveries} delivery where host = $1
      and (not (is_retraction or is_state) or (select posts.place from ${live}.posts where posts.id = delivery.post_id) >= $2)`;
    await this.#query('drop-news', text, host, suspendedSince === undefined ? null : packEventPosition(suspendedSince, 0));
  }

  /** Lets the lease run out at once, so that the turn is repeated. */
  async repeatTurn(host: string): Promise<void> {
    const text = `update ${peers} set leased_until = now() + interval '500 ms' where host = $1 and lease = $2`;
    await this.#query('repeat-turn', text, host, this.#lease);
  }

  async resumeUnsuspended(isAllowed: (host: string) => boolean): Promise<void> {
    const suspended = await this.#query<{ host: string }>('suspended-hosts', `select host from ${peers} where suspended_at is not null`);
    for (const { host } of suspended.filter((each) => isAllowed(each.host))) {
      await this.retryLasting(host, null);
      await this.#query('resume-suspended-host', `update ${peers} set due_at = now() where host = $1`, host);
    }
  }

  /** Limits a query that other parts of the outbox run for each delivery. */
  readonly database: Queryable = { query: (statement) => this.#connections.run(() => this.#database.query(statement)) };

  /** A `due_at` that the collector has set during the turn is kept, so that no new delivery is overlooked. */
  async release(host: string, { hasDelivered, error, pause, isSuspended = false }: Turn): Promise<void> {
    const after = (ms: string): string => `now() + ${ms}::float8 * interval '1 ms'`;
    const nextChange = `least(due_at, (select min(retry_at) from ${deliveries} where host = $1 and retry_at > now()))`;
    const text = `update ${peers} set lease = null, leased_until = null, paused_until = ${after('$7')},
        due_at = case when $6 then due_at else least(coalesce(${after('$5')}, (select now() from ${deliveries} where ${isReady} limit 1)),
          (select greatest(at, ${after('$7')}) from (select ${nextChange} as at) change where at is not null)) end,
        suspended_at = case when $6 then coalesce(suspended_at, now()) end,
        expires_at = case when due_at is not null or exists (select from ${deliveries} where host = $1) then expires_at
          else now() + interval '${peerKeptMs} ms' end,
        failures = case when $3 then 0 else failures end + ($5 is not null)::int,
        failing_since = case when $3 then null when $7 is null then failing_since else coalesce(failing_since, now()) end,
        delivered_at = case when $3 then now() else delivered_at end,
        last_error = coalesce($4, last_error), last_error_at = case when $4 is null then last_error_at else now() end
      where host = $1 and lease = $2`;
    await this.#query(
      'release-host',
      text,
      host,
      this.#lease,
      hasDelivered,
      error ? printableReason(error) : null,
      pause?.ms ?? null,
      isSuspended,
      pause?.forAllMs ?? null,
    );
  }

  #query<Row extends object>(name: string, text: string, ...values: unknown[]): Promise<readonly Row[]> {
    return this.database.query<Row>({ name, text, values });
  }
}

/** Ends the pause of an unavailable host, and revives a dead one. */
export async function resumeHost(db: Queryable, host: string): Promise<void> {
  const text = `update ${peers} set paused_until = null, due_at = now(), failing_since = now() where host = $1 and failures > 0`;
  await db.query({ name: 'resume-host', text, values: [host] });
}
