import { appendFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { systemClock } from '../../../../src/platform/clock.ts';
import type { UserId } from '../../../../src/events/ids.ts';
import { silentLogger } from '../../../../src/platform/logger.ts';
import type { Database } from '../../../../src/projections/postgres/database.ts';
import { StreamRefused, type Source, type SourceRef } from '../../../../src/network/monitoring/trackers/message.ts';
import { jetstream } from '../../../../src/network/monitoring/trackers/sources/jetstream.ts';
import { mastodon } from '../../../../src/network/monitoring/trackers/sources/mastodon.ts';
import { ndjsonFile } from '../../../../src/network/monitoring/trackers/sources/ndjson-file.ts';
import { createTrackerStore, type TrackerStore } from '../../../../src/network/monitoring/trackers/store.ts';
import { startTrackerWorker, type TrackerWorker } from '../../../../src/network/monitoring/trackers/worker.ts';
import { startJetstreamDouble } from '../../../support/jetstream-double.ts';
import { startMastodonDouble } from '../../../support/mastodon-double.ts';
import { startTestPostgres, type TestPostgres } from '../../../support/postgres.ts';
import { createTempDir, tempDir } from '../../../support/temp-dir.ts';
import { eventually } from '../../../support/wait-for.ts';
import { migrateSchema } from '../../../../src/projections/migrate-schema.ts';
import { stateTableSql } from '../../../../src/network/tables.ts';
import { startCollecting } from '../../../../src/network/monitoring/trackers/progress.ts';

const owner = '00000000-0000-5000-8000-000000000001' as UserId;

let postgres: TestPostgres;
let database: Database;
let store: TrackerStore;
beforeAll(async () => {
  postgres = await startTestPostgres({ own: true });
});
beforeEach(async () => {
  ({ database } = await postgres.createDatabase());
  await migrateSchema(database, stateTableSql);
  store = createTrackerStore(database);
});
afterAll(() => postgres?.stop());

const ports = { clock: systemClock, logger: silentLogger, retentionDays: 30 };

function startWorker(source: Source, node = 'one'): TrackerWorker {
  return startTrackerWorker({ ...ports, node, database, findSource: () => source });
}

async function launch(source: Source, { type, name }: SourceRef, ...track: string[]) {
  const [trackerId, cursor] = [crypto.randomUUID(), await source.now()];
  const tracker = { trackerId, owner, commandId: trackerId, track, source: type, endpoint: name, launchedAt: Date.now() };
  await database.transaction({}, (db) => startCollecting(db, tracker, cursor));
  return (await store.find(owner, trackerId))!;
}

test('processes every message exactly once across two disconnects', async () => {
  const server = await startJetstreamDouble();
  server.post('a moth before the launch');
  // The post must have an earlier timestamp than the launch.
  const postedAt = Date.now();
  await eventually(() => Date.now() > postedAt, 'the clock has moved');
  const source = jetstream([server.url], systemClock);
  const { id } = await launch(source, { type: 'BLUESKY_JETSTREAM', name: 'sky' }, 'moth');
  const worker = startWorker(source);
  await eventually(() => server.connections() === 1, 'the worker has connected');
  const sent = 10_000;
  for (let number = 0; number < sent; number++) {
    server.post(number % 10 === 0 ? `moth ${number}` : `number ${number}`);
    if (number === 3_000 || number === 7_000) {
      server.cut();
      await eventually(() => server.connections() === (number === 3_000 ? 2 : 3), 'the worker has reconnected', 20_000);
    }
  }
  server.send('{"broken');
  server.delete(2);
  const tracker = () => store.find(owner, id);
  await eventually(async () => (await tracker())?.seen === sent && (await tracker())?.dropped === 1, 'all messages are processed', 20_000);
  expect(await tracker()).toMatchObject({ seen: sent, amount: sent / 10, dropped: 1 });
  const stored = await store.messages(id, { take: 'last', count: sent });
  expect(stored.map(({ text }) => text)).toEqual(
    Array.from({ length: sent / 10 - 1 }, (_, index) => `moth ${10 * (index + 1)}`).toReversed(),
  );
  await worker.stop();
  await server.close();
});

test('tails a file from its end, and another node resumes where the first stopped', async () => {
  const directory = await createTempDir('tracked');
  const path = join(directory.path, 'messages.ndjson');
  await writeFile(path, '{"text": "an old moth"}\n');
  const source = ndjsonFile(path, systemClock);
  const { id } = await launch(source, { type: 'NDJSON_FILE', name: 'log' }, 'moth');
  const textsOf = async () => (await store.messages(id, { take: 'last', count: 10 })).map(({ text }) => text).toReversed();

  const first = startWorker(source);
  await appendFile(path, '{"text": "one moth", "author": "grace"}\r\n\n{"text": "no"}\nnot JSON\n{"text": "half a mo');
  await eventually(async () => (await textsOf()).length === 1, 'the first message is stored');
  await first.stop();
  const second = startWorker(source, 'two');
  await appendFile(path, 'th"}\n');
  await eventually(async () => (await textsOf()).length === 2, 'the second message is stored');
  expect(await textsOf()).toEqual(['one moth', 'half a moth']);
  expect(await store.find(owner, id)).toMatchObject({ seen: 3, amount: 2, dropped: 1 });
  await second.stop();
  await directory.remove();
});

test('a message that the database rejects does not block the others', async () => {
  const path = join(await tempDir('tracked'), 'messages.ndjson');
  await writeFile(path, '');
  const source = ndjsonFile(path, systemClock);
  const { id } = await launch(source, { type: 'NDJSON_FILE', name: 'log' }, 'moth');
  // Simulate an unforeseen database error for one message.
  await database.query({ text: `alter table trackers.messages add check (text not like '%unthinkable%')` });
  const worker = startWorker(source);
  const lines = [
    { text: 'moth \0 zero', author: 'a\0' },
    { text: 'moth \ud83d half', id: 'x'.repeat(10_000) },
    { text: 'a moth long ago', createdAt: '-271821-04-20T00:00:00.000Z' },
    { text: 'an unthinkable moth' },
    { text: 'an ordinary moth' },
  ];
  await appendFile(path, lines.map((line) => `${JSON.stringify(line)}\n`).join(''));
  await eventually(async () => (await store.find(owner, id))?.amount === 4, 'the other messages are stored');
  const stored = await store.messages(id, { take: 'first', count: 10 });
  expect(stored.map(({ text }) => text)).toEqual(['an ordinary moth', 'a moth long ago', 'moth \uFFFD half', 'moth \uFFFD zero']);
  for (const { createdAt } of stored) expect(Date.now() - createdAt).toBeLessThan(60_000);
  expect(await store.find(owner, id)).toMatchObject({ seen: 5, dropped: 1 });
  await worker.stop();
});

test('loses nothing when PostgreSQL is killed, and applies edits and deletions from the source', async () => {
  const [sky, social] = [await startJetstreamDouble(), await startMastodonDouble()];
  const sources: Record<string, Source> = { sky: jetstream([sky.url], systemClock), social: mastodon(social.url, systemClock) };
  const trackers = [
    await launch(sources['sky']!, { type: 'BLUESKY_JETSTREAM', name: 'sky' }, 'moth'),
    await launch(sources['social']!, { type: 'MASTODON_STREAMING', name: 'social' }, 'moth', 'bat'),
  ];
  const textsOf = async ({ id }: { id: string }) => (await store.messages(id, { take: 'last', count: 100 })).map(({ text }) => text);
  const worker = startTrackerWorker({ ...ports, node: 'one', database, findSource: ({ name }) => sources[name!] });
  await eventually(() => sky.connections() === 1 && social.listeners() === 1, 'the worker has connected');
  const send = (number: number) => {
    sky.post(`moth ${number}`);
    social.post(`${number}`, `<p>moth ${number}</p>`);
  };
  send(1);
  await eventually(async () => (await Promise.all(trackers.map(textsOf))).flat().length === 2, 'the first messages are stored');

  process.kill(postgres.server.pid()!, 'SIGKILL');
  for (let number = 2; number <= 20; number++) send(number);
  sky.delete(1);
  social.delete('1');
  const expected = Array.from({ length: 19 }, (_, index) => `moth ${20 - index}`);
  for (const tracker of trackers)
    await eventually(async () => (await textsOf(tracker)).join() === expected.join(), 'all messages are stored', 30_000);

  social.edit('2', '<p>Only a bat</p>');
  social.edit('3', '<p>Nothing any more</p>');
  sky.deleteAccount();
  sky.post('moth again');
  await eventually(async () => (await textsOf(trackers[0]!)).join() === 'moth again', 'the posts of the account are gone');
  await eventually(async () => (await textsOf(trackers[1]!))[0] === 'Only a bat', 'the edit is stored');
  expect(await textsOf(trackers[1]!)).toEqual(['Only a bat', ...expected.slice(0, -2)]);
  expect(await store.find(owner, trackers[1]!.id)).toMatchObject({ amount: 20, dropped: 0 });
  await worker.stop();
  await Promise.all([sky.close(), social.close()]);
});

test('counts a gap in the stream as one dropped message, including a gap between two nodes', async () => {
  const server = await startMastodonDouble();
  const { id } = await launch(mastodon(server.url, systemClock), { type: 'MASTODON_STREAMING', name: 'social' }, 'moth');
  const amount = async (wanted: number) =>
    eventually(async () => (await store.find(owner, id))?.amount === wanted, `${wanted} messages are stored`);
  for (const node of [1, 2]) {
    const worker = startWorker(mastodon(server.url, systemClock), `node ${node}`);
    await eventually(() => server.listeners() === 1, 'the worker has connected');
    server.post(`${node}`, 'moth');
    await amount(node);
    await worker.stop();
    await eventually(() => server.listeners() === 0, 'the worker has disconnected');
    server.post(`missed by ${node}`, 'moth');
  }
  expect(await store.find(owner, id)).toMatchObject({ seen: 2, amount: 2, dropped: 1 });
  await server.close();
});

test('follows a Mastodon server to its streaming host, without sending the token to an unrelated host', async () => {
  const stream = await startMastodonDouble();
  const front = await startMastodonDouble({ streamsFrom: stream.url });
  const ending = new AbortController();
  const batches = mastodon(front.url.replace('//', '//secret@'), systemClock).read('', ending.signal)[Symbol.asyncIterator]();
  const first = batches.next();
  await eventually(() => stream.listeners() === 1, 'the worker has connected');
  stream.post('1', 'moth');
  expect((await first).value.messages).toMatchObject([{ text: 'moth' }]);
  expect([front.authorizations, stream.authorizations]).toEqual([['Bearer secret'], [undefined]]);
  ending.abort();
  await batches.return!();
  await Promise.all([front.close(), stream.close()]);
});

test.each([
  ['during the handshake', { token: 'right' }, /^127\.0\.0\.1:\d+ responded with 401: Invalid access token$/],
  ['over the open socket', { lacksScope: true }, /^127\.0\.0\.1:\d+: Access token does not have the required scopes$/],
])('a token that a Mastodon server rejects %s ends the stream with the server’s message', async (_, options, message) => {
  const server = await startMastodonDouble(options);
  const source = mastodon(server.url.replace('//', '//wrong@'), systemClock);
  const batches = source.read('', new AbortController().signal)[Symbol.asyncIterator]();
  const failure: unknown = await batches.next().catch((error: unknown) => error);
  expect(failure).toBeInstanceOf(StreamRefused);
  expect((failure as Error).message).toMatch(message);
  await server.close();
});
