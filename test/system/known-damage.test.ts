import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { live } from '../../src/network/model/sql/live-schema.ts';
import { silentLogger as logger } from '../../src/platform/logger.ts';
import { findEmbeddedPostgres } from '../../src/projections/postgres/embedded/server.ts';
import { openDatabase } from '../../src/projections/postgres/pg-database.ts';
import { freshData } from '../support/fresh-data.ts';
import { endOrphans, runStarling, startStarling } from '../support/starling-process.ts';
import { signUp, userClient } from '../support/user-client.ts';
import { eventually } from '../support/wait-for.ts';
import { download, formOf, postImages, sample, upload } from '../support/images.ts';
import { readWholeLog } from '../support/whole-log.ts';

const marker = 'Zugzwang';
const slow = { timeout: 300_000 };

async function startSite() {
  const data = await freshData('damage');
  async function start(...args: string[]) {
    const started = await startStarling({ dataDirectory: data, args });
    onTestFinished(() => started.kill().then(() => endOrphans(data)));
    return started;
  }
  async function run(expected: number, ...args: string[]): Promise<string> {
    const { exitCode, output } = await runStarling([...args, '--data', data], { timeoutMs: 120_000 });
    expect(exitCode, output).toBe(expected);
    expect(output).not.toContain(marker.slice(1));
    return output;
  }
  const node = await start();
  const [ada, bob] = await signUp(node.url, 'ada', 'bob');
  const post = await ada.post(marker);
  await bob.post('A later post');
  return { data, file: join(data, '../backup.tar.gz'), start, run, node, ada, bob, post };
}

/** Flips a bit in every copy of the marker. A second call flips it back. */
async function flipBit(path: string): Promise<void> {
  const bytes = await readFile(path);
  expect(bytes.includes(marker.slice(1))).toBe(true);
  for (let at = 0; (at = bytes.indexOf(marker.slice(1), at + 1)) > 0;) bytes[at - 1]! ^= 1;
  await writeFile(path, bytes);
}

const untilMetric = (url: string, line: string) =>
  eventually(async () => (await (await fetch(`${url}/metrics`)).text()).includes(line), line, 30_000, 100);

test('a damaged commit stays visible across restarts, fails backups and spares the health checks', slow, async () => {
  const { data, file, start, run, node, ada, bob } = await startSite();
  expect(await run(0, 'status')).toMatch(/last sound backup +none recorded.*all is well/s);
  await run(0, 'backup', file);
  const [soundAt] = / ago, at \S+/.exec(await run(0, 'status'))!;
  await node.stop();
  await flipBit(join(data, 'log/log.mdb'));

  const second = await start();
  await expect(userClient(second.url, 'ada', ada.token).post('Again')).rejects.toThrow('data is damaged on the server');
  await userClient(second.url, 'bob', bob.token).post('Others can still post');
  await second.stop();

  const third = await start();
  await untilMetric(third.url, 'starling_damage{part="log"} 1');
  await untilMetric(third.url, 'starling_ready 1');
  expect(await run(1, 'status')).toMatch(
    /NOT WELL\s+the event log is damaged \(commit \d+: [\w ]+\): stop Starling and run .starling log repair/,
  );
  expect(await run(1, 'backup', file, '--force')).toMatch(/the event log is damaged.*was not replaced.*NOT SOUND/s);
  expect(await run(0, 'status', '--health-check')).toContain(soundAt);
  const verdict = await run(1, 'verify');
  expect(verdict).toMatch(/Because the event log is damaged.*starling log repair.*NOT SOUND/s);
  expect(verdict).not.toMatch(/replay --force|was not read beyond/);
  await third.stop();

  const restored = join(data, '../restored');
  const { output } = await runStarling(['restore', join(data, '../backup.damaged.tar.gz'), '--data', restored]);
  expect(output).toContain('in this backup, the event log is damaged');
  const copy = await startStarling({ dataDirectory: restored, args: ['--backup-to', 'none'] });
  await copy.stop();
  await flipBit(join(restored, 'log/log.mdb'));
  expect((await readWholeLog(restored)).commits.filter(({ events }) => events[0].type === 'SiteRewound')).toHaveLength(1);

  await flipBit(join(data, 'log/log.mdb'));
  await run(0, 'verify');
  await untilMetric((await start()).url, 'starling_damage{part="log"} 0');
});

test('a damaged page of a read model is reported by a worker, verify and a backup, and a forced replay replaces it', slow, async () => {
  const { data, file, start, run, node, post } = await startSite();
  const database = await openDatabase((await findEmbeddedPostgres(join(data, 'postgres')))!, { logger });
  const text = `select pg_relation_filepath('${live}.posts') as path from ${live}.posts offset 1`;
  const { path } = await eventually(async () => (await database.query<{ path: string }>({ text }))[0], 'both posts are stored');
  await database.close();
  await node.stop();
  await flipBit(join(data, 'postgres/cluster', path));

  const { url } = await start('--cores', '4');
  const readPost = () => userClient(url, 'visitor').ask(`{ post(id: "${post.id}") { text } }`);
  await expect(readPost()).rejects.toThrow('Something went wrong');
  await untilMetric(url, 'starling_damage{part="read-model"} 1');
  const advice = new RegExp(`${live}.posts: invalid page.*starling replay --force`, 's');
  for (const command of [['status'], ['verify'], ['backup', file]]) expect(await run(1, ...command)).toMatch(advice);
  // This stops the projection, which needs the damaged page.
  const [eve] = await signUp(url, 'eve');
  await eve.ask('mutation { createPost(input: { text: "Meanwhile" }) { position } }');

  expect(await run(0, 'replay', '--force')).toMatch(/posts cannot be read .*, swapped/);
  expect(await readPost()).toEqual({ post: { text: marker } });
  await eve.post('Afterwards');
  await untilMetric(url, 'starling_ready 1');
  expect(await run(0, 'status')).toContain('all is well');
});

test('a backup of damaged state tables has every post and image, and never enters a continuous backup', slow, async () => {
  const { data, file, start, run, node, ada, post } = await startSite();
  const image = await upload(node.url, ada.token!, formOf(sample('location.jpg'), { description: marker }));
  await postImages(node.url, ada.token!, [{ id: image.id }]);
  const database = await openDatabase((await findEmbeddedPostgres(join(data, 'postgres')))!, { logger });
  await database.query({
    text: `insert into starling.addresses select user_id, '${marker}@example.org', 'en' from starling.sessions limit 1`,
  });
  const text = `select pg_relation_filepath(unnest('{starling.addresses, starling.uploads}'::regclass[])) as path`;
  const tables = await database.query<{ path: string }>({ text }).finally(() => database.close());
  await node.stop();
  for (const { path } of tables) await flipBit(join(data, 'postgres/cluster', path));

  const second = await start('--backup-to', join(data, '../location'));
  const output = await run(1, 'backup', file);
  expect(output).toContain('1 image and 0 sessions');
  expect(output).toMatch(/the database is damaged.*starling.addresses.*NOT SOUND/s);
  await untilMetric(second.url, 'starling_backup_failing 1');
  expect(await run(1, 'status')).toMatch(/last sound backup +none recorded.*its full backup +none known/s);
  await second.stop();

  const restored = join(data, '../restored');
  expect((await runStarling(['restore', file, '--data', restored])).output).toContain('may lack the state tables');
  const copy = await startStarling({ dataDirectory: restored, args: ['--backup-to', 'none'] });
  onTestFinished(() => copy.kill().then(() => endOrphans(restored)));
  await eventually(
    async () => (await download(`${copy.url}/media/${image.id}/original`)).status === 200,
    'the image is served',
    60_000,
    200,
  );
  expect(await userClient(copy.url, 'visitor').ask(`{ post(id: "${post.id}") { text } }`)).toEqual({ post: { text: marker } });
});
