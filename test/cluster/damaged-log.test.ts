import { readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { startNatsServer } from '../support/nats-server.ts';
import { startTestPostgres } from '../support/postgres.ts';
import { newDatabaseUrl } from '../support/small-site.ts';
import { runStarling, startStarling } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';
import { signUp, userClient } from '../support/user-client.ts';
import { eventually } from '../support/wait-for.ts';
import { startNatsCluster } from '../support/nats-cluster.ts';
import { readWholeLog } from '../support/whole-log.ts';

type Environment = Record<string, string>;

async function run(expected: number, env: Environment, ...args: string[]): Promise<string> {
  const { exitCode, output } = await runStarling(args, { env, timeoutMs: 60_000 });
  expect(exitCode, output).toBe(expected);
  return output;
}

/** Finds the file of the original log that contains a text. */
async function findBlock(store: string, text: string): Promise<string> {
  for (const name of await readdir(store, { recursive: true }))
    if (/STARLING(-\d+)?_original\/msgs\/.*\.blk$/.test(name) && (await readFile(join(store, name))).includes(text))
      return join(store, name);
  throw new Error(`the log lacks ${text}`);
}

/** Without `text`, the bit is in the last message. */
async function flipBit(store: string, text?: string): Promise<void> {
  const path = await findBlock(store, text ?? 'UserRegistered');
  const bytes = await readFile(path);
  bytes[text ? bytes.indexOf(text) : bytes.length - 12]! ^= 1;
  await writeFile(path, bytes);
}

async function createSite(settings: Environment) {
  const [folder, postgres] = await Promise.all([tempDir('damage'), startTestPostgres()]);
  onTestFinished(() => postgres.stop());
  const at = (name: string) => join(folder, name);
  const newCluster = async (space: string) => ({
    ...settings,
    STARLING_LOG: 'jetstream',
    STARLING_NATS_SYNC_INTERVAL: 'always',
    STARLING_SPACE: space,
    DATABASE_URL: await newDatabaseUrl(postgres),
  });
  async function start(env: Environment) {
    const node = await startStarling({ dataDirectory: at('node'), env });
    onTestFinished(() => node.kill());
    await eventually(async () => (await fetch(`${node.url}/readyz`)).ok, 'the node is ready', 60_000);
    return node;
  }
  const original = await newCluster('original');
  const node = await start(original);
  const [ada] = await signUp(node.url, 'ada', 'bob');
  const post = await ada.post('Zugzwang');
  return { at, newCluster, start, original, single: { STARLING_DATA: at('data') }, node, ada, post };
}

async function createSiteOnOneServer() {
  const nats = await startNatsServer({ jetStream: true });
  onTestFinished(() => nats.remove());
  /** After a clean stop, NATS skips a damaged message. After a crash, it also drops those that follow. */
  async function damage(end: 'stop' | 'kill', text?: string): Promise<void> {
    await nats[end]();
    await flipBit(nats.store, text);
    await nats.restart();
  }
  return { ...(await createSite({ NATS_URL: nats.url })), damage };
}

const slow = { timeout: 240_000 };
const eventsIn = async (data: string) => (await readWholeLog(data)).commits.flatMap(({ events }) => events);

test('a log in JetStream with a gap is backed up, repaired and restored with its later writes', slow, async () => {
  const { at, newCluster, start, original, single, node, ada, post, damage } = await createSiteOnOneServer();
  await run(0, original, 'backup', at('sound.tar.gz'));
  const later = await ada.post('Later');
  await node.stop();
  await damage('stop', 'Zugzwang');

  expect(await run(1, original, 'backup', at('damaged.tar.gz'))).toMatch(/commit \d+ is missing.*NOT SOUND/s);
  expect(await run(1, original, 'status')).toContain('the event log is damaged');
  const repaired = await newCluster('repaired');
  expect(await run(1, repaired, 'restore', at('damaged.tar.gz'))).toContain('repair it in a data directory first');

  await run(0, single, 'restore', at('damaged.tar.gz'));
  const repair = ['log', 'repair', '--from', at('sound.tar.gz'), '--original-database'];
  expect(await run(1, single, ...repair, repaired.DATABASE_URL)).toContain('belongs to another site');
  const mistyped = Object.assign(new URL(original.DATABASE_URL), { pathname: '/mistyped' }).href;
  expect(await run(1, single, ...repair, mistyped)).toMatch(/--original-database cannot be opened: .*"mistyped" does not exist.*Correct/);
  await run(0, single, ...repair, original.DATABASE_URL);
  await run(0, single, 'backup', at('repaired.tar.gz'));
  await run(0, repaired, 'restore', at('repaired.tar.gz'));

  const again = userClient((await start(repaired)).url, 'ada', ada.token);
  await again.post('Still logged in');
  const found = await Promise.all([post, later].map(({ id }) => again.ask(`{ post(id: "${id}") { text } }`)));
  expect(found).toEqual([{ post: { text: 'Zugzwang' } }, { post: { text: 'Later' } }]);
  await run(0, repaired, 'verify');
});

test('a damaged last message is not taken for an empty log, and an older backup repairs it', slow, async () => {
  const { at, original, single, node, damage } = await createSiteOnOneServer();
  await node.stop();
  await run(0, original, 'backup', at('sound.tar.gz'));
  await damage('stop');
  for (const command of [['status'], ['verify'], ['backup', at('damaged.tar.gz')]])
    expect(await run(1, original, ...command)).toContain('the event log is damaged');

  await run(0, single, 'restore', at('damaged.tar.gz'));
  await run(0, single, 'log', 'repair', '--from', at('sound.tar.gz'));
  await run(0, {}, 'restore', at('sound.tar.gz'), '--data', at('sound'));
  expect(await eventsIn(at('data'))).toEqual(await eventsIn(at('sound')));
});

test('giving up the lost end of a log in JetStream undoes neither a block nor an erasure', slow, async () => {
  const { at, original, single, node, ada, post, damage } = await createSiteOnOneServer();
  await run(0, original, 'backup', at('sound.tar.gz'));
  await ada.act('block', 'handle: "bob"');
  await ada.act('deletePost', `id: "${post.id}"`);
  await run(0, original, 'erase', '--grace', '0', '--data', at('node'));
  const lags = async () => (await ada.ask('{ cluster { projections { lagEvents } } }')).cluster.projections;
  await expect.poll(lags, { timeout: 30_000 }).toEqual([{ lagEvents: 0 }, { lagEvents: 0 }, { lagEvents: 0 }]);
  await node.stop();
  await damage('kill', 'UserRegistered');
  expect(await run(1, original, 'status')).toContain('has lost its latest commits');
  const verdict = await run(1, original, 'verify');
  expect(verdict).toContain('the event log is damaged');
  expect(verdict).not.toContain('replay --force');

  await run(1, original, 'backup', at('damaged.tar.gz'));
  await run(0, single, 'restore', at('damaged.tar.gz'));
  await run(0, single, 'log', 'repair', '--from', at('sound.tar.gz'), '--give-up');
  const events = await eventsIn(at('data'));
  expect(events.map(({ type }) => type)).toEqual(expect.arrayContaining(['UserBlocked', 'PostDeleted', 'SiteRewound']));
  expect(JSON.stringify(events)).not.toContain('Zugzwang');
  await run(0, single, 'verify');
});

test('a damaged leader is named, and gets the log back from the other servers', slow, async () => {
  const nats = await startNatsCluster();
  onTestFinished(() => nats.remove());
  const { at, original, node } = await createSite({ NATS_URL: nats.urls.join(), STARLING_LOG_REPLICAS: '3' });
  await node.stop();
  const stream = 'STARLING_original';
  const index = await nats.leaderOf(stream);
  const server = nats.servers[index]!;
  const client = await nats.client();
  async function makeLeader(): Promise<boolean> {
    if ((await nats.leaderOf(stream)) === index) return true;
    await client.request(`$JS.API.STREAM.LEADER.STEPDOWN.${stream}`, JSON.stringify({ placement: { preferred: `n${index}` } }));
    return false;
  }
  await server.stop();
  await flipBit(server.store, 'Zugzwang');
  await server.restart();
  await eventually(makeLeader, 'the damaged server leads', 90_000, 2_000);
  await nats.readByAll(stream);
  expect(await run(1, original, 'status')).toContain(`is damaged on the NATS server n${index}`);

  await server.stop();
  await rm(server.store, { recursive: true });
  await server.restart();
  await eventually(() => findBlock(server.store, 'Zugzwang'), 'it has the commit again', 90_000, 250);
  await run(0, original, 'backup', at('sound.tar.gz'));
});
