import { cp, readFile, readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { silentLogger } from '../../src/platform/logger.ts';
import { openDatabase } from '../../src/projections/postgres/pg-database.ts';
import { startEsdbDouble } from '../support/esdb-protocol-double/server.ts';
import { createFreshData } from '../support/fresh-data.ts';
import { register } from '../support/graphql-client.ts';
import { startTestPostgres, type TestPostgres } from '../support/postgres.ts';
import { fillSmallSite, newDatabaseUrl, siteKeyOf, wholeSmallSite, type SmallSite } from '../support/small-site.ts';
import { runStarling, startStarling } from '../support/starling-process.ts';
import { createTempDir, type TempDir } from '../support/temp-dir.ts';
import { openLmdbLog } from '../../src/events/lmdb/log.ts';
import { eventTypes } from '../../src/network/events.ts';
import { systemRandom } from '../../src/platform/random.ts';
import { createWriter, postIdOf } from '../integration/projections/writer.ts';
import { userStreamOf } from '../../src/events/ids.ts';
import type { ReportId } from '../../src/network/model/values/report-id.ts';

type Environment = Record<string, string>;

let folder: TempDir;
let postgres: TestPostgres;
let site: SmallSite;
const at = (name: string) => join(folder.path, name);

beforeAll(async () => {
  [folder, postgres] = await Promise.all([createTempDir('copy'), startTestPostgres({ own: true })]);
  const node = await startStarling({ dataDirectory: await createFreshData(at('data')) });
  site = await fillSmallSite(node.url, at('data')).finally(() => node.stop());
});

afterAll(async () => {
  await postgres.stop();
  await folder.remove();
});

async function succeed(args: readonly string[], env: Environment = {}): Promise<string> {
  const { exitCode, output } = await runStarling(args, { env });
  expect(exitCode, output).toBe(0);
  return output;
}

async function sql(url: string, text: string): Promise<object[]> {
  const database = await openDatabase({ url }, { logger: silentLogger });
  return database.query({ text }).finally(() => database.close());
}

async function start(name: string, env: Environment = {}) {
  const node = await startStarling({ dataDirectory: at(name), env });
  onTestFinished(async () => void (await node.stop()));
  return node;
}

test('a copy with --forget omits deleted content and nothing else', async () => {
  expect(await succeed(['log', 'copy', at('data'), at('forgot'), '--forget', '--verify'])).not.toContain('NOT COPIED');
  const files = (await readdir(at('forgot'), { recursive: true, withFileTypes: true })).filter((entry) => entry.isFile());
  // The command id of a redacted commit is this word followed by a tab.
  for (const { parentPath, name } of files)
    expect(/erased(?!\\t)/.test(await readFile(join(parentPath, name), 'latin1')), name).toBe(false);

  expect(await site.inspect((await start('forgot')).url)).toEqual(wholeSmallSite);
  expect(files.map(({ name }) => name).filter((name) => name.endsWith('.original'))).toEqual([`${site.pictureId}.original`]);
  expect(await siteKeyOf(at('forgot'))).toBe(await siteKeyOf(at('data')));
  expect(await succeed(['verify', '--data', at('forgot'), '--media'])).toContain('2 files compared');
  expect(await succeed(['status', '--data', at('forgot')])).toContain('all is well');
});

test('a copy with --forget names the reports for which it kept content', async () => {
  await succeed(['log', 'copy', at('data'), at('reported'), '--log-only']);
  const log = await openLmdbLog({ eventTypes, directory: at('reported/log'), random: systemRandom, logger: silentLogger });
  const writer = createWriter(log);
  const [userId, postId, reportId] = [writer.userId(1), postIdOf(1), postIdOf(2) as string as ReportId];
  await writer.post(1, 1);
  await writer.append(userStreamOf(writer.userId(2)), [{ type: 'ReportMade', reportId, userId, postId, reason: 'spam' }]);
  await writer.remove(1, 1);
  await log.close();
  expect(await succeed(['log', 'copy', at('reported'), at('held'), '--forget', '--log-only'])).toContain(
    `Kept for moderation: user ${userId}, post or message ${postId}: report ${reportId} is open.`,
  );
});

test('a system with an external database continues on a copy, with a new database or the same one', async () => {
  const env = { DATABASE_URL: await newDatabaseUrl(postgres) };
  await succeed(['log', 'copy', at('data'), at('external')]);
  const source = await start('external', env);
  expect(await site.inspect(source.url)).toEqual(wholeSmallSite);
  expect((await runStarling(['log', 'copy', at('external'), at('new')])).output).toContain('DATABASE_URL is not set');
  expect(await succeed(['log', 'copy', at('external'), at('new')], { DATABASE_URL: 'none' })).toMatch(
    /NOT COPIED: the tables.*email addresses.*set DATABASE_URL/,
  );
  expect(await succeed(['log', 'copy', at('external'), at('new')], env)).not.toContain('NOT COPIED');
  expect(await site.inspect((await start('new', { DATABASE_URL: await newDatabaseUrl(postgres) })).url)).toEqual(wholeSmallSite);

  await source.stop();
  await succeed(['log', 'copy', at('external'), at('same'), '--forget'], env);
  await sql(env.DATABASE_URL, 'delete from starling.applications');
  expect(await site.inspect((await start('same', env)).url)).toEqual({ ...wholeSmallSite, applicant: 'wrong-credentials' });
  await succeed(['replay', '--data', at('same')]);
});

test('a backup restores the site key, and a restored directory can be copied before its first start', async () => {
  await succeed(['backup', at('backup.tar.gz'), '--data', at('data')]);
  await succeed(['restore', at('backup.tar.gz'), '--data', at('restored')]);
  await succeed(['log', 'copy', at('restored'), at('second')]);
  expect(await site.inspect((await start('second', { DATABASE_URL: await newDatabaseUrl(postgres) })).url)).toEqual(wholeSmallSite);
  expect(await siteKeyOf(at('second'))).toBe(await siteKeyOf(at('data')));
});

test('an unavailable database fails the command, but the log is copied', async () => {
  const env = { DATABASE_URL: (await newDatabaseUrl(postgres)).replace('///', '///missing_') };
  const copy = ['log', 'copy', at('data'), at('rescued')];
  expect(await runStarling(copy, { env })).toMatchObject({
    exitCode: 1,
    output: expect.stringMatching(/NOT COPIED: the tables.*--log-only/),
  });
  await succeed([...copy, '--verify-only'], env);
  await succeed([...copy, '--log-only'], env);
});

// No EventStoreDB server is available, so this uses the double of its protocol.
test('a copy with new positions skips and lists the tables that refer to the old ones', async () => {
  const double = await startEsdbDouble();
  onTestFinished(() => double.close());
  const env = { EVENTSTOREDB_URL: double.url, DATABASE_URL: await newDatabaseUrl(postgres) };
  expect(await succeed(['log', 'copy', at('data'), 'eventstoredb:copy'], env)).toContain('refer to positions of FROM (sessions');
  expect(await sql(env.DATABASE_URL, 'select from starling.sessions')).toEqual([]);
  expect(await sql(env.DATABASE_URL, 'select name from starling.apps')).toEqual([{ name: 'Perch' }]);
});

test('the log alone keeps a registration mode that was set while stopped, and status reports the missing tables', async () => {
  const env = { DATABASE_URL: await newDatabaseUrl(postgres) };
  await cp(at('data'), at('bare'), { recursive: true });
  await succeed(['registration', 'close', '--data', at('bare')]);
  await rm(at('bare/postgres'), { recursive: true });
  await expect(register((await start('bare', env)).url, 'stranger')).rejects.toThrow('registration-closed');
  const status = () => runStarling(['status', '--data', at('bare')]);
  expect((await status()).output).toContain('the tables outside the event log were lost');

  await postgres.database.query({ text: `drop database ${/\/(\w+)\?/.exec(env.DATABASE_URL)![1]} with (force)` });
  expect(await status()).toMatchObject({ exitCode: 1, output: expect.stringMatching(/PostgreSQL|database/) });
});

test('a backup that would not fit fails with the sizes, and leaves no files', async () => {
  const env = { DATABASE_URL: await newDatabaseUrl(postgres) };
  await succeed(['log', 'copy', at('data'), at('large')]);
  await start('large', env);
  // Rows that claim 200 TB of images simulate a small disk.
  const text = `insert into starling.uploads select n, gen_random_uuid(), 'post', 'new', null, null, '{}', 2e9 from generate_series(1, 1e5) n`;
  await sql(env.DATABASE_URL, text);
  expect(await runStarling(['backup', at('refused'), '--data', at('large')])).toMatchObject({
    exitCode: 1,
    output: expect.stringMatching(/MB free, but the backup needs .* 200,000,00\d MB for images, and must leave 269 MB/),
  });
  expect((await readdir(folder.path)).filter((name) => name.startsWith('refused'))).toEqual([]);
});
