import { once } from 'node:events';
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test } from 'vitest';
import { silentLogger } from '../../../../src/platform/logger.ts';
import { createDeliveryQueue, type DeliveryQueue, type Lease } from '../../../../src/network/instance/delivery/queue.ts';
import { deliveryDestinationsTable } from '../../../../src/network/instance/delivery/table.ts';
import { startDeliveryWorker, type Sender } from '../../../../src/network/instance/delivery/worker.ts';
import { migrateSchema } from '../../../../src/projections/migrate-schema.ts';
import { createManualClock } from '../../../support/manual-clock.ts';
import { startTestPostgres, type TestPostgres } from '../../../support/postgres.ts';
import { eventually } from '../../../support/wait-for.ts';

let postgres: TestPostgres;
let queue: DeliveryQueue<object>;
const hourMs = 3_600_000;
const sql = (text: string) => postgres.database.query<Record<string, unknown>>({ text });

beforeAll(async () => {
  postgres = await startTestPostgres();
  await migrateSchema(postgres.database, [deliveryDestinationsTable]);
  await sql('create table jobs (id bigserial primary key, host text, attempts integer default 0, due_at timestamptz default now())');
  queue = createDeliveryQueue(postgres.database, {
    name: 'test',
    table: 'jobs',
    columns: 'host',
    deliverable: `host <> 'expired'`,
    destination: 'host',
    lane: 'host',
    orderBy: 'job.id',
    backoffMsMax: 8_000,
  });
});
afterAll(() => postgres?.stop());
beforeEach(async () => void (await sql('truncate jobs, starling.delivery_destinations')));

const add = (host: string, count = 1) => sql(`insert into jobs (host) select '${host}' from generate_series(1, ${count})`);
const lease = async () => (await queue.lease(hourMs, []))!;
/** Simulates ten gateways that lease concurrently. */
const leaseAtOnce = async () => (await Promise.all(Array.from({ length: 10 }, lease))).filter(Boolean);
const fail = (job: Lease, retryAfterMs = hourMs) => queue.settle(job, { type: 'unavailable', reason: 'down', retryAfterMs });

async function passTime(interval: string): Promise<void> {
  const earlier = (column: string) => `${column} = ${column} - interval '${interval}'`;
  await sql(`update jobs set ${earlier('due_at')}`);
  await sql(`update starling.delivery_destinations set ${earlier('paused_until')}, ${earlier('probe_until')}`);
}

test('each job is leased once, unless it has expired or its lane is busy', { tags: 'journey' }, async () => {
  await Promise.all([add('a', 5), add('expired')]);
  expect(await queue.lease(hourMs, ['a'])).toBeUndefined();
  const ids = (await leaseAtOnce()).map(({ id }) => id);
  expect([ids.length, new Set(ids).size]).toEqual([5, 5]);
});

test('a failure pauses only its destination; then one job probes it, and a success releases the rest', async () => {
  await add('a', 5);
  await fail(await lease());
  await add('b');
  const others = await leaseAtOnce();
  expect(others).toMatchObject([{ destination: 'b' }]);
  await queue.settle(others[0]!, { type: 'done' });

  await queue.parkPausedJobs();
  await passTime('1 hour');
  const probes = await leaseAtOnce();
  expect(probes).toMatchObject([{ destination: 'a', failures: 1 }]);
  await queue.settle(probes[0]!, { type: 'done' });
  expect(await leaseAtOnce()).toHaveLength(4);
});

test('the pause doubles up to its maximum, and Retry-After extends it by at most a day', async () => {
  await add('a');
  const pauses = [];
  for (const retryAfterMs of [0, 0, 0, 0, 0, 60_000, Infinity]) {
    await fail(await lease(), retryAfterMs);
    const [row] = await sql(
      `select extract(epoch from paused_until - expires_at + '720 h')::int as seconds from starling.delivery_destinations`,
    );
    pauses.push(row!['seconds']);
    await passTime('1 hour');
  }
  expect(pauses).toEqual([1, 2, 4, 8, 8, 60, 86_400]);
});

test('a success that began before a pause does not end it', async () => {
  await add('a', 3);
  const [first, second] = [await lease(), await lease()];
  await fail(first);
  await queue.settle(second, { type: 'done' });
  expect(await lease()).toBeUndefined();
});

test('another gateway takes over an abandoned probe, and the first can no longer reschedule it', async () => {
  await add('a', 2);
  await fail(await lease());
  await passTime('1 hour');
  const abandoned = await lease();
  await passTime('1 hour');
  expect(await leaseAtOnce()).toMatchObject([{ id: abandoned.id, attempts: 3 }]);
  await queue.settle(abandoned, { type: 'retry' });
  await passTime('1 minute');
  expect(await sql('select from jobs where due_at > now()')).toHaveLength(1);
  expect(await lease()).toBeUndefined();
});

test('a probe that is discarded lets the next job probe', async () => {
  await add('a', 3);
  await fail(await lease());
  await queue.endPauses();
  await queue.settle(await lease(), { type: 'discard' });
  expect(await leaseAtOnce()).toMatchObject([{ failures: 1 }]);
});

/** Runs a worker on a manual clock until a query returns a row. */
async function workUntil(query: string, sender: Pick<Sender<object>, 'queue' | 'attempt'>): Promise<void> {
  const clock = createManualClock();
  const worker = startDeliveryWorker(
    { clock, logger: silentLogger, outbound: { isOpen: async () => true } },
    { concurrency: 1, timeoutMs: 5_000, prepare: async () => true, ...sender },
  );
  onTestFinished(() => worker.stop());
  await eventually(async () => (await clock.advance(500).then(() => sql(query))).length, query);
}

test('a worker aborts an attempt at its timeout', async () => {
  await add('a');
  await workUntil(`select from starling.delivery_destinations where last_error = 'Error: no response within 5 s'`, {
    queue,
    attempt: (_, signal) => once(signal, 'abort').then(() => ({ type: 'rejected', reason: String(signal.reason) })),
  });
});

test('a worker does not send again when the database fails just after a delivery', async () => {
  await add('a');
  let [attempts, outages] = [0, 2];
  await workUntil('select where not exists (select from jobs)', {
    queue: { ...queue, settle: (...args) => (outages-- > 0 ? Promise.reject(new Error('connection lost')) : queue.settle(...args)) },
    async attempt() {
      attempts++;
      return { type: 'done' };
    },
  });
  expect(attempts).toBe(1);
});
