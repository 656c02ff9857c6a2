import { Webhook } from 'standardwebhooks';
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test } from 'vitest';
import { readConfig, type RawSettings } from '../../../../src/config/config.ts';
import { limits } from '../../../../src/config/limits.ts';
import { openEventFeed } from '../../../../src/network/event-feed.ts';
import { startDependencyHealth } from '../../../../src/network/instance/health/health.ts';
import { systemClock, type Clock } from '../../../../src/platform/clock.ts';
import { silentLogger } from '../../../../src/platform/logger.ts';
import { openDatabase } from '../../../../src/projections/postgres/pg-database.ts';
import { findEmbeddedPostgres } from '../../../../src/projections/postgres/embedded/server.ts';
import { postgresFolder } from '../../../../src/platform/disk/data-directory.ts';
import { statusOf, untilAlertIs, warningAbout } from '../../../support/dependency-status.ts';
import { eraseLog } from '../../../support/redacted-copy.ts';
import { signUp, type UserClient } from '../../../support/user-client.ts';
import { eventually } from '../../../support/wait-for.ts';
import { startReceiver, webhookSecret, type WebhookReceiver, type WebhookRequest } from '../../../support/webhook-receiver.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';
import { jobs } from '../../../../src/network/integration/webhooks/jobs.ts';
import { startJobs } from '../../../../src/node/start-jobs.ts';
import { createShutdownStack } from '../../../../src/node/shutdown-stack.ts';

// The system has no webhook. Each test starts its own workers, so that it can choose their settings and clocks.

const hourMs = 3_600_000;
const quiet = { signal: new AbortController().signal, report: () => undefined };
let system: WholeSystem;
let ada: UserClient;
let receiver: WebhookReceiver;

const seek = (to: string) => system.runOperation({ job: 'seek-webhook', arguments: { to } }, quiet);
const numbered = (count: number, suffix = ''): string[] => Array.from({ length: count }, (_, index) => `${index}${suffix}`);
const distinctRequests = (): number => new Set(receiver.requests.map(({ id, body }) => id + body)).size;

beforeAll(async () => {
  system = await startWholeSystem();
  [ada] = await signUp(system.urls[0], 'ada');
});
afterAll(() => system.stop());
beforeEach(async () => {
  receiver = await startReceiver();
  await seek('now');
});

async function post(...texts: string[]): Promise<void> {
  for (const text of texts) await ada.post(text);
}

/** Starts a worker whose backoffs and request timeouts end only when the test says so. Its lease uses real time. */
async function startWorker(settings: RawSettings = {}, offsetMs = 0, transport = 'nats') {
  const warnings: { readonly reason?: string }[] = [];
  let backoff: { readonly ms: number; readonly end: () => void } | undefined;
  let isBackoffNext = false;
  let timeOut: () => void;
  const warn = (fields: object): void => {
    warnings.push(fields);
    isBackoffNext = 'retryInMs' in fields;
  };
  const clock: Clock = {
    ...systemClock,
    now: () => systemClock.now() + offsetMs,
    sleep(ms, signal) {
      if (!isBackoffNext) return systemClock.sleep(ms, signal);
      isBackoffNext = false;
      const ended = new AbortController();
      backoff = { ms, end: () => ended.abort() };
      return systemClock.sleep(hourMs, AbortSignal.any([signal!, ended.signal]));
    },
    after(ms, work) {
      if (ms === limits.webhookTimeoutMs) timeOut = work;
      return systemClock.after(ms, work);
    },
  };
  const { node } = system;
  const database = await openDatabase((await findEmbeddedPostgres(node.directory.inside(postgresFolder)))!, { logger: silentLogger });
  const shared = { ...node, ...node.readSide! };
  const [eventFeed, health] = [openEventFeed(shared), startDependencyHealth(shared)];
  const systemStreams = { ...system.services.systemStreams, database };
  const cluster = { ...system.services.cluster, transport };
  const services = { ...system.services, cluster, database, eventFeed, health, clock, systemStreams, logger: { ...silentLogger, warn } };
  const stack = createShutdownStack(silentLogger);
  await startJobs(await jobs(services, readConfig({ ...receiver.settings, ...settings }, {})), node, stack);
  const { stop } = stack;
  onTestFinished(async () => {
    await stop();
    await eventFeed.close();
    await Promise.allSettled([health.close(), database.close()]);
  });
  const failed = () => eventually(() => backoff, 'the worker backs off', 20_000, 1);
  return {
    stop,
    database,
    warnings,
    failed,
    timeOut: () => timeOut(),
    /** Skips the next backoff, and returns its length. */
    async retry(): Promise<number> {
      const { ms, end } = await failed();
      [backoff, offsetMs] = [undefined, offsetMs + ms];
      end();
      return ms;
    },
  };
}

test('three workers deliver each event once and in order, in bodies that Express accepts', async () => {
  const backlog = [...numbered(110), ...numbered(25, '👨‍👩‍👧‍👦'.repeat(250))];
  await post(...backlog);
  await Promise.all([startWorker(), startWorker(), startWorker()]);
  await post('live');
  expect(await receiver.until('live')).toEqual([...backlog, 'live']);
  expect(receiver.requests[0]!.events).toHaveLength(100);
  expect(Math.max(...receiver.requests.map(({ body }) => Buffer.byteLength(body)))).toBeLessThan(100_000);
  expect(new Set(receiver.requests.map(({ id }) => id)).size).toBe(receiver.requests.length);
});

test('signs with every secret, and sends only the chosen types', { tags: 'journey' }, async () => {
  const newSecret = Buffer.alloc(64, 'new').toString('base64');
  await startWorker({ webhookSecret: `${newSecret}, ${webhookSecret}`, webhookTypes: 'post.created' });
  await post('signed');
  await signUp(system.urls[0], 'ben');
  await eventually(async () => (await statusOf(system)).webhook?.lagSeconds === 0, 'the checkpoint passes the other events');
  expect(receiver.requests).toHaveLength(1);
  const { body, headers } = receiver.accepted[0]!;
  expect(new Webhook(newSecret).verify(body, headers)).toMatchObject({ events: [{ type: 'post.created' }], hasMore: false });

  // Pages form a chain, so that a receiver notices when the site has gone back in time.
  await post('next');
  await receiver.until('next');
  expect(JSON.parse(receiver.accepted[1]!.body).after).toBe(JSON.parse(body).next);
});

test('delivers everything, with a fresh timestamp, after the receiver was down for an hour', async () => {
  receiver.stop();
  await post('before');
  const worker = await startWorker({}, -hourMs);
  const delays: number[] = [];
  while (delays.reduce((sum, ms) => sum + ms, 0) < hourMs) delays.push(await worker.retry());
  expect([...new Set(delays)]).toEqual([1_000, 2_000, 4_000, 8_000, 16_000, 32_000, 60_000]);
  await worker.failed();
  await post('during');
  await warningAbout(system, 'ECONNREFUSED');
  await receiver.restart();
  await worker.retry();
  expect(await receiver.until('during')).toEqual(['before', 'during']);
  await untilAlertIs(system, 'webhook', 0);
});

const respond =
  (status: number, headers = {}) =>
  ({ response }: WebhookRequest) =>
    void response.writeHead(status, headers).end();

test.each([
  ['a reset', ({ response }: WebhookRequest) => void response.socket!.resetAndDestroy(), 'ECONNRESET', 1_000],
  ['a response that is not HTTP', ({ response }: WebhookRequest) => void response.socket!.end('hello'), 'Parse Error', 1_000],
  ['a redirect', respond(308, { location: '/elsewhere' }), 'redirects are not followed', 1_000],
  ['410', respond(410), '410 Gone; change or remove', hourMs],
  ['413 for one event', respond(413), 'raise its limit', 1_000],
  ['429', respond(429, { 'retry-after': '120' }), '429 Too Many Requests', 120_000],
  ['an excessive Retry-After', respond(503, { 'retry-after': '9'.repeat(400) }), '503', hourMs],
])('repeats the same request after %s', async (_, handle, reason, delayMs) => {
  receiver.handle = handle;
  await post('first');
  const worker = await startWorker({}, -delayMs);
  await worker.failed();
  await post('second');
  receiver.handle = receiver.accept;
  expect(await worker.retry()).toBe(delayMs);
  expect(await receiver.until('second')).toEqual(['first', 'second']);
  expect(worker.warnings[0]!.reason).toContain(reason);
  expect([receiver.requests.length, distinctRequests()]).toEqual([3, 2]);
});

test('closes the connection to a receiver that hangs, and retries', async () => {
  const worker = await startWorker();
  const [{ response }] = await Promise.all([receiver.holdNext(), post('slow')]);
  worker.timeOut();
  await eventually(() => response.closed, 'the connection closes');
  await worker.retry();
  await receiver.until('slow');
  expect(worker.warnings[0]!.reason).toBe('the receiver did not respond within 30 s');
});

test('accepts a success without reading its endless body', async () => {
  const worker = await startWorker();
  const [{ response }] = await Promise.all([receiver.holdNext(), post('endless')]);
  const write = () => response.write(Buffer.alloc(1 << 20));
  response.on('drain', write);
  write();
  await eventually(() => response.closed, 'the connection closes');
  await post('next');
  expect(await receiver.until('next')).toEqual(['next']);
  expect(worker.warnings).toEqual([]);
});

test('splits a batch that is too large, and gives each part a new id', async () => {
  receiver.handle = (request) => (request.body.length > 3_000 ? respond(413) : receiver.accept)(request);
  await post(...numbered(20));
  await startWorker();
  expect(await receiver.until('19')).toEqual(numbered(20));
  expect(receiver.requests.length).toBeGreaterThan(receiver.accepted.length);
  expect(new Set(receiver.requests.map(({ id }) => id)).size).toBe(receiver.requests.length);
});

test('a changed list of types changes the id of the pending batch, and skips nothing', async () => {
  receiver.handle = respond(500);
  await post('pending');
  await signUp(system.urls[0], 'cleo');
  const worker = await startWorker({ webhookTypes: 'post.created' });
  await worker.failed();
  await worker.stop();
  receiver.handle = receiver.accept;
  await startWorker({ webhookTypes: 'post.created,user.created' });
  await receiver.until('pending');
  expect(receiver.accepted[0]!.events.map(({ type }) => type)).toEqual(['post.created', 'user.created']);
  expect(receiver.accepted[0]!.id).not.toBe(receiver.requests[0]!.id);
});

test('a worker that loses the database abandons its request, and another one repeats it', async () => {
  const first = await startWorker();
  const [held] = await Promise.all([receiver.holdNext(), post('first')]);
  await startWorker();
  await post('second');
  await first.database.close();
  expect(await receiver.until('second')).toEqual(['first', 'second']);
  expect(held.response.closed).toBe(true);
  expect(receiver.accepted[0]).toMatchObject({ id: held.id, body: held.body });
});

test('the worker of a standalone node does not renew its lease for each round', async () => {
  const { database } = await startWorker({}, 0, 'local');
  const readLease = () => database.query({ text: 'select leased_until from starling.webhook' });
  await post('first');
  await receiver.until('first');
  const lease = await readLease();
  // Only the next round notices the seek.
  await seek('start');
  await eventually(() => receiver.texts().filter((text) => text === 'first').length > 1, 'the post is sent again');
  expect(await readLease()).toEqual(lease);
});

test('a worker that is stopping lets its request finish', async () => {
  const worker = await startWorker();
  const [held] = await Promise.all([receiver.holdNext(), post('first')]);
  const stopped = worker.stop();
  await post('second');
  receiver.accept(held);
  await stopped;
  await startWorker();
  expect(await receiver.until('second')).toEqual(['first', 'second']);
});

test('reports the lag and the error without secrets, and stays ready', async () => {
  receiver.handle = ({ response, path, headers, body }) => void response.writeHead(404, path).end(JSON.stringify([path, headers, body]));
  await post('hunter2');
  const worker = await startWorker({ webhookUrl: `${receiver.origin.replace('//', '//me:hunter2%2F@')}/hunter2?token=hunter2` }, hourMs);
  expect(await warningAbout(system, '404')).toMatch(/^webhook delivery /);
  const credentials = btoa('me:hunter2/');
  expect(receiver.requests[0]).toMatchObject({ path: '/hunter2?token=hunter2', headers: { authorization: `Basic ${credentials}` } });
  const status = await statusOf(system);
  expect(status).toMatchObject({
    healthy: true,
    webhook: { origin: receiver.origin, lastError: expect.stringContaining('404 Not Found') },
  });
  expect((await fetch(`${system.urls[0]}/readyz`)).status).toBe(200);
  await untilAlertIs(system, 'webhook', 1);
  const metrics = await system.node.metrics.text();
  expect(metrics).toMatch(/^starling_webhook_lag_seconds 36\d\d$/m);
  expect(metrics).toContain('starling_webhook_requests_total{outcome="404"} 1');
  const visible = JSON.stringify([status, metrics, worker.warnings, await worker.database.query({ text: 'table starling.webhook' })]);
  for (const secret of ['hunter2', credentials, webhookSecret.slice(6)]) expect(visible).not.toContain(secret);
});

test('seek skips an event that the receiver rejects, without waiting for the backoff', async () => {
  receiver.handle = (request) => (request.body.includes('poison') ? respond(500) : receiver.accept)(request);
  await post('poison', 'fine');
  await (await startWorker()).failed();
  await seek(receiver.requests[0]!.events[0]!.id);
  expect(await receiver.until('fine')).toEqual(['fine']);
});

test('seek resends the same body under a new id, even if a request was open', async () => {
  await post(...numbered(100));
  const [held] = await Promise.all([receiver.holdNext(), startWorker()]);
  await seek((await statusOf(system)).webhook!.cursor);
  held.response.end();
  expect(await receiver.until('99')).toEqual(numbered(100));
  expect(receiver.accepted[0]!.body).toBe(held.body);
  expect(receiver.accepted[0]!.id).not.toBe(held.id);
});

test('seek rejects malformed cursors and those of another log', async () => {
  const { cursor } = (await statusOf(system)).webhook!;
  for (const to of ['yesterday', `01000000${cursor.slice(8)}`, `${cursor.slice(0, -8)}00000000`])
    await expect(seek(to)).rejects.toThrow('is not a cursor of this event log, so nothing was changed');
  expect((await statusOf(system)).webhook).toMatchObject({ cursor, origin: null });
});

test('retries a pending batch without the content that was erased meanwhile, under a new id', async () => {
  await ada.act('deletePost', `id: "${(await ada.post('regretted')).id}"`);
  await post('kept');
  const held = receiver.holdNext();
  const worker = await startWorker();
  const first = await held;
  await eraseLog(system);
  first.response.writeHead(500).end();
  await worker.retry();
  expect(await receiver.until('kept')).toEqual(['', 'kept']);
  expect(receiver.accepted[0]!.id).not.toBe(first.id);
  expect(receiver.accepted[0]!.events[0]).toMatchObject({ id: first.events[0]!.id, redacted: true });
});
