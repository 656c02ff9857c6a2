import { join } from 'node:path';
import { connect } from 'nats';
import { expect, it, onTestFinished } from 'vitest';
import { limits } from '../../src/config/limits.ts';
import { natsStreamOf } from '../../src/events/jetstream/message.ts';
import { getEvents, getPage, parseLines, requestEvents, subscribeToEvents } from '../support/event-feed.ts';
import { serverKey } from '../support/server-api.ts';
import { freshData } from '../support/fresh-data.ts';
import { gql } from '../support/graphql-client.ts';
import { writeGrowingLog } from '../support/growing-log.ts';
import { startNatsServer } from '../support/nats-server.ts';
import { launchStarling, runScripted, runStarling, startStarling } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';
import { signUp } from '../support/user-client.ts';
import { eventually } from '../support/wait-for.ts';

async function start(dataDirectory: string, args: readonly string[], env: Record<string, string> = {}) {
  const server = await startStarling({ dataDirectory, args, env: { STARLING_SERVER_KEYS: serverKey, ...env } });
  onTestFinished(async () => void (await server.stop()));
  return server;
}

it('serves the same events from four cores and from the command line, running or stopped', async () => {
  const data = await freshData('events');
  const server = await start(data, ['--cores', '4']);
  const [ann] = await signUp(server.url, 'ann');
  const live = subscribeToEvents(server.url);
  const following = launchStarling(['events', '--data', data, '--follow']);
  await eventually(() => following.output(), 'the first line', 60_000);
  await gql(server.url, 'mutation { ensureUser(input: { externalId: "42", handle: "bob" }) { created } }', {}, serverKey);
  await Promise.all(['one', 'two', 'three'].map((text) => ann.post(text)));
  const events = await getEvents(server.url, { limit: '1' });
  expect(events.map(({ externalId }) => externalId)).toEqual([null, '42', null, null, null]);
  await eventually(() => live.entries.length === 5 && parseLines(following.output()).length === 5, 'all events');
  expect([live.entries, parseLines(following.output())]).toEqual([events, events]);
  expect(await getEvents(server.url, { user: events[1]!.userId })).toEqual([events[1]]);
  following.child.kill('SIGINT');
  expect(await following.ended).toBe(0);

  await server.stop();
  const print = (...args: string[]) => runScripted(['events', '--data', data, ...args]);
  expect(parseLines((await print('--user', '@Bob')).results)).toEqual([events[1]]);
  expect(parseLines((await print('--types', 'post.created', '--after', events[2]!.id)).results)).toEqual(events.slice(3));
  expect(await print('--user', 'nobody')).toMatchObject({ exitCode: 2, messages: expect.stringContaining('no user has') });
  expect(await print('--types', 'post.craeted')).toMatchObject({ exitCode: 2, messages: expect.stringContaining('did you mean') });

  const commits = (...args: string[]) => runScripted(['commits', '--data', data, ...args]);
  const [stored, noUser, noStream, nothing] = await Promise.all([
    commits('--user', 'ann', '--from', '2', '--json'),
    commits('--user', 'nobody'),
    commits('--stream', 'ann'),
    commits(),
  ]);
  expect(parseLines(stored.results)).toMatchObject(
    events.slice(3).map(({ position, time }, index) => ({ position, time, events: [{ version: index + 2, type: 'PostCreated' }] })),
  );
  expect(noUser).toMatchObject({ exitCode: 2, messages: expect.stringContaining('starling user list') });
  expect(noStream).toMatchObject({ exitCode: 2, messages: expect.stringContaining('starling commits --list') });
  expect(nothing).toMatchObject({ exitCode: 2, messages: expect.stringContaining('exactly one of') });
});

it('ends quietly when the reader closes the pipe', async () => {
  const data = join(await tempDir(), 'data');
  await writeGrowingLog(data, 1_000);
  const { child, ended } = launchStarling(['events', '--data', data, '--follow']);
  const messages = child.stderr!.toArray();
  child.stdout!.once('data', () => child.stdout!.destroy());
  expect([await ended, await messages]).toEqual([0, []]);
});

it('answers waiting requests at shutdown, and accepts only the cursors from before the backup after a restore', async () => {
  const [data, folder] = [await freshData('events'), await tempDir()];
  const [backup, restoredData] = [join(folder, 'backup.tar.gz'), join(folder, 'restored')];
  const original = await start(data, ['--cores', '1']);
  const [ann] = await signUp(original.url, 'ann');
  expect(await runStarling(['backup', backup, '--data', data])).toMatchObject({ exitCode: 0 });
  for (let count = 0; count < 5; count += 1) await ann.post(`Lost ${count}`);
  const events = await getEvents(original.url);
  const [kept, lost] = [events[0]!.id, events.at(-1)!.id];
  const requests = Array.from({ length: limits.feedConsumersMax + 1 }, () => requestEvents(original.url, { after: lost, wait: '50' }));
  // The rejection of one request proves that the others are waiting.
  await Promise.race(requests);
  expect(await original.stop()).toBe(0);
  expect((await Promise.all(requests)).filter(({ ok }) => ok)).toHaveLength(limits.feedConsumersMax);

  expect(await runStarling(['restore', backup, '--data', restoredData])).toMatchObject({ exitCode: 0 });
  const { url } = await start(restoredData, ['--cores', '1']);
  await eventually(async () => (await fetch(`${url}/readyz`)).ok, 'the read models are built', 60_000, 50);
  await expect(getPage(url, { after: lost })).rejects.toThrow(/CURSOR_INVALID.*restored/);
  const [bob] = await signUp(url, 'bob');
  for (let count = 0; count < 9; count += 1) await bob.post(`New ${count}`);
  await expect(getPage(url, { after: lost })).rejects.toThrow(/CURSOR_INVALID.*restored/);
  expect(await getEvents(url, { after: kept })).toHaveLength(10);
});

it('reads JetStream with one consumer for many pages, and deletes it afterward', async () => {
  const nats = await startNatsServer({ jetStream: true });
  onTestFinished(() => nats.remove());
  const env = { NATS_URL: nats.url };
  const { url } = await start(await freshData('events'), ['--log', 'jetstream', '--cores', '1'], env);
  const connection = await connect({ servers: nats.url });
  onTestFinished(() => connection.close());
  const manager = await connection.jetstreamManager();
  const consumers = async () => (await manager.streams.info(natsStreamOf('starling'))).state.consumer_count;
  const [ann] = await signUp(url, 'ann');
  for (let count = 0; count < 20; count += 1) await ann.post(`Post ${count}`);
  const before = await consumers();
  const events = await getEvents(url, { limit: '1' });
  expect(events).toHaveLength(21);
  expect(await consumers()).toBeLessThanOrEqual(before + 1);
  expect(await getEvents(url, { user: events[0]!.userId, limit: '7' })).toEqual(events);
  expect(parseLines((await runStarling(['events', '--log', 'jetstream'], { env })).output)).toEqual(events);
  const stored = await runStarling(['commits', '--user', 'ann', '--json', '--log', 'jetstream'], { env });
  expect(parseLines(stored.output)).toMatchObject(events.map(({ position }) => ({ position })));
  const waiting = getPage(url, { after: events.at(-1)!.id, wait: '50' });
  await ann.post('Live');
  expect((await waiting).events).toMatchObject([{ data: { text: 'Live' } }]);
  await eventually(async () => (await consumers()) <= before, 'the consumers are deleted', 20_000);
});
