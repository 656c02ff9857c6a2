import { readdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { exists } from '../../src/platform/disk/exists.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { live } from '../../src/network/model/sql/live-schema.ts';
import { openDatabase } from '../../src/projections/postgres/pg-database.ts';
import { startEsdbDouble } from '../support/esdb-protocol-double/server.ts';
import { createFreshData } from '../support/fresh-data.ts';
import { startNatsCluster } from '../support/nats-cluster.ts';
import { readPage } from '../support/page-links.ts';
import { startTestPostgres, type TestPostgres } from '../support/postgres.ts';
import { fillSmallSite, newDatabaseUrl, siteKeyOf, wholeSmallSite, type SmallSite } from '../support/small-site.ts';
import { endOrphans, launchStarling, runStarling, startStarling } from '../support/starling-process.ts';
import { createTempDir, type TempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';

type Environment = Record<string, string>;

let folder: TempDir;
let nats: Awaited<ReturnType<typeof startNatsCluster>>;
let postgres: TestPostgres;
let site: SmallSite;
const at = (...names: string[]) => join(folder.path, ...names);
const slow = { timeout: 280_000 };

beforeAll(async () => {
  [folder, nats, postgres] = await Promise.all([createTempDir('move'), startNatsCluster(), startTestPostgres()]);
  const node = await startStarling({ dataDirectory: await createFreshData(at('data')) });
  site = await fillSmallSite(node.url, at('data')).finally(() => node.stop());
});

afterAll(async () => {
  await Promise.all([nats.remove(), postgres.stop(), endOrphans(folder.path)]);
  await folder.remove();
});

async function start(name: string, env: Environment = {}, args: readonly string[] = []) {
  const node = await startStarling({ dataDirectory: at(name), env, args });
  onTestFinished(async () => void (await node.stop()));
  return node;
}

async function run(args: readonly string[], env: Environment = {}, expected = 0): Promise<string> {
  const { exitCode, output } = await runStarling(args, { env, timeoutMs: 120_000 });
  expect(exitCode, output).toBe(expected);
  return output;
}

const newSettings = async (media: string) => ({
  NATS_URL: nats.urls.join(),
  DATABASE_URL: await newDatabaseUrl(postgres),
  STARLING_MEDIA: at(media),
  STARLING_SITE_KEY: (await siteKeyOf(at('data'))).trim(),
});

const sectionOf = (page: string, title: string) => readPage(`docs/running/${page}`).split(`\n## ${title}\n`)[1]!.split('\n## ')[0]!;
const commandsIn = (text: string) =>
  text.match(/(?<=^[ $]*starling ).+/gm)!.map((line) => line.replaceAll('./', `${folder.path}/`).split(' '));

test('a move names what is missing before it copies anything', slow, async () => {
  const env = await newSettings('unused');
  const move = ['move', at('data'), 'jetstream:refused'];
  expect(await run(move, { NATS_URL: env.NATS_URL }, 1)).toMatch(/DATABASE_URL.*STARLING_MEDIA.*STARLING_SITE_KEY/);
  expect(await run(move, { ...env, STARLING_SITE_KEY: 'a'.repeat(64) }, 1)).toContain('differs from site.key');
  expect(await run(['move', 'jetstream:refused', at('none')], env, 1)).toContain('there is no event log');
  expect(await run(['move', at('data'), at('data/inside')], {}, 2)).toContain('outside the source');
});

test('a move resumes after kill -9, and a target that fails verification does not start', slow, async () => {
  const env = await newSettings('killed-media');
  const move = ['move', at('data'), 'jetstream:killed'];
  for (const phase of [/^copy:/m, /^comparing images:/m]) {
    const { child, output, ended } = launchStarling(move, env);
    child.stderr!.on('data', () => phase.test(output()) && child.kill('SIGKILL'));
    expect(await ended, output()).toBe('SIGKILL');
  }
  const image = (await readdir(env.STARLING_MEDIA, { recursive: true })).find((name) => name.endsWith(`${site.pictureId}.original`))!;
  await writeFile(join(env.STARLING_MEDIA, image), 'damaged');
  expect(await run(move, env, 1)).toContain(`the file ${site.pictureId}.original`);
  const args = ['--log', 'jetstream', '--space', 'killed'];
  await expect(start('killed', env, args)).rejects.toThrow('incomplete copy');

  await rm(join(env.STARLING_MEDIA, image));
  await run(move, env);
  const node = await start('killed', env, args);
  expect(await site.inspect(node.url)).toEqual(wholeSmallSite);
  await node.stop();

  expect(await run(['move', 'jetstream:killed', 'jetstream:renamed'], env)).toMatch(/stay in DATABASE_URL.*\n.*stay in STARLING_MEDIA/);
  const database = await openDatabase({ url: env.DATABASE_URL }, { logger: silentLogger });
  await database.query({ text: `update ${live}.users set bio = 'not in the log'` }).finally(() => database.close());
  expect(await run(['move', 'jetstream:killed', at('different')], env, 1)).toContain('failed its verification: users');
  // Both namespaces use this database, and only the source is held.
  const allow = (space: string) => run(['outbound', 'allow', '--log', 'jetstream', '--space', space, '--data', at('killed')], env);
  expect([await allow('renamed'), await allow('killed')]).toEqual([expect.stringContaining('already'), expect.stringContaining('now')]);
});

// No EventStoreDB server is available, so this uses the double of its protocol.
test('the commands in the manual erase a log in EventStoreDB', slow, async () => {
  const double = await startEsdbDouble();
  onTestFinished(() => double.close());
  const env = { ...(await newSettings('esdb-media')), NATS_URL: '', EVENTSTOREDB_URL: double.url };
  await run(['log', 'copy', at('data'), 'eventstoredb:starling'], env);
  await (await start('esdb', env, ['--log', 'eventstoredb'])).stop();

  const [forget = [], copyBack = [], verify = []] = commandsIn(sectionOf('eventstoredb.md', 'Erase deleted content'));
  const next = { ...env, DATABASE_URL: await newDatabaseUrl(postgres) };
  for (const output of [await run(forget, env), await run(copyBack, next)])
    expect(output).not.toMatch(/NOT COPIED: (?!the tables that refer)/);
  await start('esdb', next, verify.slice(1));
  expect(await run(verify, next)).toContain('read models (');
  expect(await run(['events', '--log', 'eventstoredb'], env)).toContain('"name":"ben"');
  expect(await run(['events', ...verify.slice(1)], next)).not.toContain('"name":"ben"');
});

const manual = sectionOf('cluster.md', 'Move a site into a cluster');
const expected = { ...wholeSmallSite, invitationValid: false };

test('the commands in the manual move a whole system into a cluster and back', slow, async () => {
  const env = await newSettings('media');
  expect(manual.match(/(?<=^export )\w+/gm)).toEqual(Object.keys(env));
  const [copy = [], move = [], startNode = [], moveBack = []] = commandsIn(manual);

  // An earlier test has moved this site.
  await run(['outbound', 'allow', '--data', at('data')]);
  const source = await start('data');
  // Earlier manuals set only NATS_URL.
  expect(await run(copy, { NATS_URL: env.NATS_URL })).toMatch(
    /NOT COPIED: the tables.*DATABASE_URL.*\nNOT COPIED: 5 images.*\nNOT COPIED: the site key/,
  );
  expect(await run(copy, env)).not.toContain('NOT COPIED');
  expect(await run(move, env, 1)).toContain(`(pid ${source.pid}): stop it`);
  await run(['invitation', 'end', site.invitation, '--data', at('data')]);
  await source.stop();
  const output = await run(move, env);
  expect(output).toContain(`starling ${startNode.join(' ')}\n`);
  expect(output).toMatch(new RegExp(/ {2}Event log[^…]+/.exec(manual)![0].replaceAll(/\d+/g, String.raw`\d+`)));

  await expect(start('data')).rejects.toThrow(/has moved to jetstream:moved.*outbound allow/);
  expect(await run(['import', '--posts', 'examples/posts.csv', '--data', at('data')], {}, 1)).toContain('has moved to jetstream:moved');

  const node = await start('node', env, startNode.slice(1));
  expect(await site.inspect(node.url)).toEqual(expected);
  expect(await run(['verify', '--log', 'jetstream', '--space', 'moved', '--media'], env)).toContain('10 files compared');
  expect(await run(['status', '--space', 'moved', '--data', at('node')], env)).toContain('all is well');
  expect(await run(['verify', '--data', at('node')], {}, 1)).toContain('use the same --log, --space, NATS_URL and DATABASE_URL');
  expect(await run(['log', 'copy', at('data'), 'jetstream:again'], env)).toMatch(
    /NOT COPIED: the tables.*Nodes have already used DATABASE_URL/,
  );
  expect(await run(['move', at('data'), 'jetstream:again'], env, 1)).toContain('has used both DATABASE_URL and');
  expect(await run(moveBack, env, 1)).toContain('Starling is running on jetstream:moved');

  await run(['recover', 'jetstream:moved', at('recovered'), '--until', 'end'], env);
  await expect(start('recovered', { DATABASE_URL: env.DATABASE_URL })).rejects.toThrow('could damage its original');
  expect(await run(['move', at('recovered'), 'jetstream:recovered'], await newSettings('media'), 1)).toContain('needs its own media store');
  expect(await run(['move', at('recovered'), 'jetstream:recovered'], env, 1)).toContain('already run on the target database');
  const ofCopy = await newSettings('recovered-media');
  await run(['move', at('recovered'), 'jetstream:recovered'], ofCopy);
  const allowCopy = ['outbound', 'allow', '--log', 'jetstream', '--space', 'recovered', '--data', at('copy-node')];
  expect(await run(allowCopy, ofCopy, 1)).toContain('the original is still running at jetstream:moved');
  await node.stop();
  expect(await run(allowCopy, ofCopy)).toContain('now allowed');

  expect(await run(moveBack, { ...env, STARLING_MEDIA: 'none' }, 1)).toContain('images of the source were not found');
  expect(await exists(at('data-new'))).toBe(false);
  expect(await run(moveBack, env)).toContain(`env -u NATS_URL -u DATABASE_URL -u STARLING_MEDIA starling start --data ${at('data-new')}`);
  expect(await site.inspect((await start('data-new')).url)).toEqual(expected);
  expect(await siteKeyOf(at('data-new'))).toBe(await siteKeyOf(at('data')));
});

test('the moved system continues in "starling cluster", and moves out of it again', slow, async () => {
  const [startCluster = []] = commandsIn(await run(commandsIn(manual).at(-1)!));
  const { child, output, ended } = launchStarling([
    ...startCluster,
    ...'--port 0 --nats-port 0 --gateways 1 --actors 1 --projections 1'.split(' '),
  ]);
  try {
    const url = await eventually(() => /Site +(\S+)\/ +\(balancer/.exec(output())?.[1], 'the cluster is ready', 120_000);
    expect(await site.inspect(url)).toEqual(expected);
    expect(await run(['recover', at('data-cluster'), at('from-cluster'), '--until', 'end'])).not.toContain('Warning');
  } finally {
    child.kill('SIGTERM');
    await ended;
  }
  await run(['move', at('data-cluster'), at('last')]);
  expect(await site.inspect((await start('last')).url)).toEqual(expected);
  expect(await siteKeyOf(at('last'))).toBe(await siteKeyOf(at('data')));
});
