import { connect, DiscardPolicy, type NatsConnection, type StreamConfig } from 'nats';
import { expect, it, onTestFinished } from 'vitest';
import { systemClock } from '../../src/platform/clock.ts';
import type { EventLog, ExpectedVersion, NewCommit } from '../../src/events/event-log.ts';
import type { PostId } from '../../src/network/model/values/post-id.ts';
import type { StreamName } from '../../src/events/ids.ts';
import { openJetStreamLog } from '../../src/events/jetstream/log.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { systemRandom } from '../../src/platform/random.ts';
import { startNatsServer } from '../support/nats-server.ts';
import { eventually } from '../support/wait-for.ts';
import { eventTypes } from '../../src/network/events.ts';
import { measureStorage } from '../../src/node/storage.ts';
import { findStorageWarnings } from '../../src/node/findings/storage-warnings.ts';

const natsStream = 'STARLING_test';
const stream = 'user-1' as StreamName;
const postId = '01928374-1234-7abc-8def-0123456789ab' as PostId;
const commitOf = (characters: number): NewCommit => ({ events: [{ type: 'PostCreated', postId, text: 'x'.repeat(characters) }], time: 1 });
const large = commitOf(200_000);

async function setUp(config: string, jetStream = false) {
  const nats = await startNatsServer({ jetStream, config });
  onTestFinished(() => nats.remove());
  const warnings: string[] = [];
  const logger = { ...silentLogger, warn: (_: object, text: string) => void warnings.push(text) };
  const open = async (url = nats.url): Promise<EventLog> => {
    const log = await openJetStreamLog({
      eventTypes,
      ...{ name: 'test', clock: systemClock, random: systemRandom, logger },
      ...{ servers: [url], space: 'test', replicas: 1, timeoutMs: 1_000 },
    });
    onTestFinished(() => log.close());
    return log;
  };
  return { nats, warnings, open };
}

async function clientOf(url: string): Promise<NatsConnection> {
  const connection = await connect({ servers: url });
  onTestFinished(() => connection.close());
  return connection;
}

async function edit(url: string, change: Partial<StreamConfig>): Promise<void> {
  const manager = await (await clientOf(url)).jetstreamManager();
  const { config } = await manager.streams.info(natsStream);
  await manager.streams.update(natsStream, { ...config, ...change });
}

/** Appends until an append fails. */
async function fill(log: EventLog, commit = large): Promise<{ readonly head: ExpectedVersion; readonly error: unknown }> {
  let head = await log.head(stream);
  for (;;) {
    try {
      head = await log.append(stream, head, commit);
    } catch (error) {
      return { head, error };
    }
  }
}

it('warns before a log reaches max_bytes, and then rejects appends but still serves reads', async () => {
  const { nats, warnings, open } = await setUp('', true);
  await (await open()).close();
  await edit(nats.url, { max_bytes: 2_000_000 });
  const log = await open();
  const statusWarnings = async () => findStorageWarnings(await measureStorage(log, {}, systemClock));
  expect(await statusWarnings()).toEqual([]);
  await fill(log);
  expect(await statusWarnings()).toEqual([expect.stringContaining(`nats stream edit ${natsStream} --max-bytes`)]);
  expect(await log.readOnlyReason!()).toBeUndefined();
  const { head, error } = await fill(log, commitOf(800));
  expect(error).toMatchObject({ code: 'LOG_UNAVAILABLE', message: expect.stringContaining('raise max_bytes') });
  expect(await log.readOnlyReason!()).toContain('it has reached max_bytes');
  expect(await log.head(stream)).toEqual(head);
  expect(await log.tail()).toMatchObject({ position: (head as { position: object }).position });
  await eventually(async () => (await log.head(stream), warnings.some((text) => text.includes('almost full'))), 'it has warned', 10_000);
  await edit(nats.url, { max_bytes: 4_000_000 });
  expect(await log.readOnlyReason!()).toBeUndefined();
  expect(await log.append(stream, head, large)).toMatchObject({ version: (head as { version: number }).version + 1 });
});

it('rejects a log that drops old messages when it reaches max_bytes', async () => {
  const { nats, open } = await setUp('', true);
  await (await open()).close();
  await edit(nats.url, { max_bytes: 2_000_000, discard: DiscardPolicy.Old });
  await expect(open()).rejects.toThrow('is configured to drop old messages');
});

it('names max_file_store when a server has reached it', async () => {
  const { nats, open } = await setUp('');
  await nats.restart({ config: `jetstream { store_dir: "${nats.store}", max_file_store: 2MB }` });
  const { error } = await fill(await open());
  expect(error).toMatchObject({ code: 'LOG_UNAVAILABLE', message: expect.stringContaining('max_file_store') });
});

it('names max_store when the account is full', async () => {
  const { nats, open } = await setUp('accounts { A { users: [{ user: a, password: a }], jetstream: { max_store: 2000000 } } }', true);
  const { error } = await fill(await open(nats.url.replace('nats://', 'nats://a:a@')));
  expect(error).toMatchObject({ code: 'LOG_UNAVAILABLE', message: expect.stringContaining('max_store of the NATS account') });
});

it("reads the tail without a subject filter, which would scan every user's subject", async () => {
  const { nats, open } = await setUp('', true);
  const log = await open();
  const requests: unknown[] = [];
  const client = await clientOf(nats.url);
  client.subscribe(`$JS.API.STREAM.MSG.GET.${natsStream}`, { callback: (_, message) => void requests.push(message.json()) });
  await client.flush();
  expect(await log.tail()).toBeUndefined();
  const head = await log.append(stream, 'no-stream', large);
  expect(await log.tail()).toMatchObject({ position: head.position });
  await eventually(() => requests.length >= 2, 'the server was asked twice');
  expect(new Set(requests.map((which) => JSON.stringify(which)))).toEqual(new Set(['{"last_by_subj":">"}']));
});
