import { cp, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { findExtensionSchemas } from '../../src/network/extension/tables/schemas.ts';
import { usePostgres } from '../integration/projections/setup.ts';
import { freshData } from '../support/fresh-data.ts';
import { gql, gqlResponse, register } from '../support/graphql-client.ts';
import { startNatsServer } from '../support/nats-server.ts';
import { findPgBouncer, startPgBouncer } from '../support/pgbouncer.ts';
import { postRun, readTotal, totalQuery, writeRunsExtension } from '../support/runs-extension.ts';
import { endOrphans, launchStarling, runStarling, startStarling } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';

const postgres = usePostgres();
const slow = { timeout: 180_000 };

async function start(dataDirectory: string, args: readonly string[] = [], env = {}) {
  const node = await startStarling({ dataDirectory, args, env });
  onTestFinished(() => node.stop().then(() => endOrphans(dataDirectory)));
  return node;
}

async function succeed(args: readonly string[], env = {}): Promise<string> {
  const { exitCode, output } = await runStarling(args, { env });
  expect(exitCode, output).toBe(0);
  return output;
}

async function createDatabase() {
  const { database, target } = await postgres.createDatabaseAt();
  return { database, target, url: `postgresql:///${target.database}?user=${target.user}&host=${encodeURIComponent(target.host)}` };
}

test('tables are built from history on four cores, and survive a replay, a restore and a reinstallation', slow, async () => {
  const [data, folder] = [await freshData('extension'), await tempDir('backup')];
  const extension = ['--extension', await writeRunsExtension()];
  const run = (...args: string[]) => succeed([...args, '--data', data]);
  let node = await start(data);
  const { token } = await register(node.url, 'ada');
  for (const meters of [5, 0.5]) await postRun(node.url, token, meters);
  expect((await runStarling(['replay', 'extension', '--data', data])).output).toContain('no extension with tables is loaded');
  await node.stop();

  // This is the fewest connections that allow two gateway processes.
  node = await start(data, [...extension, '--cores', '4', '--database-connections', '24']);
  expect(await readTotal(node.url, await postRun(node.url, token, 10))).toBe(15);
  expect(node.output()).toContain('skipped a row of an extension table');
  expect(await run('status')).toMatch(/extension running v1 +up to date[\s\S]*"runs" \(version 1\) skipped 1 row.*32-bit integer/);
  expect(await run('replay')).toContain('extension: the rows are equal, swapped');
  expect(await run('replay', 'extension', '--rollback')).toContain('Rolled back: extension.');
  const position = await postRun(node.url, token, 20);
  expect(await readTotal(node.url, position)).toBe(35);
  expect(await run('verify', ...extension)).toContain('extension at commit');
  await run('backup', join(folder, 'backup.tar.gz'));
  await node.stop();

  node = await start(data);
  const later = await postRun(node.url, token, 100);
  expect(await run('status')).toContain('no node is updating the tables of the extension "running"');
  expect(await run('verify')).toMatch(/ext_running_v1_\w+ were not checked/);
  expect(await run('replay')).toMatch(/ext_running_v1_\w+ were not replayed/);
  await run('extension', 'remove');
  expect(await run('status')).toContain('all is well');
  await node.stop();
  expect(await readTotal((await start(data, extension)).url, later)).toBe(135);

  await succeed(['restore', join(folder, 'backup.tar.gz'), '--data', join(folder, 'restored')]);
  const { url, output } = await start(join(folder, 'restored'), extension);
  await eventually(async () => (await fetch(`${url}/readyz`)).ok, 'the read models are loaded', 60_000, 100);
  expect(await readTotal(url, (await register(url, 'grace')).position)).toBe(35);
  await expect.poll(output).toMatch(/"projection":"extension","source":"snapshot"/);
});

test(
  'behind PgBouncer, stopped tables leave the node ready, and a replay repairs them with the fewest connections',
  slow,
  async ({ skip }) => {
    const binary = await findPgBouncer();
    skip(binary === undefined, 'install PgBouncer to run this test');
    const { database, target } = await createDatabase();
    const pooler = await startPgBouncer(binary!, target, 'session');
    onTestFinished(() => pooler.stop());
    const data = join(await tempDir('extension'), 'data');
    const env = { DATABASE_URL: `postgresql://starling@127.0.0.1:${pooler.port}/${target.database}` };
    const { url } = await start(data, ['--extension', await writeRunsExtension(), '--database-connections', '10'], env);
    const { token } = await register(url, 'ada');
    await database.query({ text: `drop table ${(await findExtensionSchemas(database))[0]!.schema}._posts` });
    const atLeast = await postRun(url, token, 5);
    await eventually(async () => (await succeed(['status', '--data', data])).includes('have stopped updating'), 'the tables have stopped');

    expect((await fetch(`${url}/readyz`)).status).toBe(200);
    const query = 'query ($atLeast: Position) { user(handle: "ada", atLeast: $atLeast) { postCount } }';
    expect(await gql(url, query, { atLeast })).toEqual({ user: { postCount: 1 } });
    expect((await gqlResponse(url, totalQuery)).errors).toMatchObject([{ extensions: { code: 'NOT_CAUGHT_UP' } }]);
    await succeed(['replay', '--data', data]);
    expect(await readTotal(url, await postRun(url, token, 10))).toBe(15);
  },
);

test('a forced replay without the module drops tables that contain commits that the log has lost', slow, async () => {
  const { database, url } = await createDatabase();
  const [env, folder] = [{ DATABASE_URL: url }, await tempDir('extension')];
  const [data, snapshot] = [join(folder, 'data'), join(folder, 'snapshot')];
  await (await start(data, [], env)).stop();
  await cp(data, snapshot, { recursive: true });
  const node = await start(data, ['--extension', await writeRunsExtension()], env);
  const { token } = await register(node.url, 'ada');
  await readTotal(node.url, await postRun(node.url, token, 5));
  await node.stop();
  await rm(data, { recursive: true });
  await succeed(['replay', '--force', '--data', snapshot], env);
  expect(await findExtensionSchemas(database)).toEqual([]);
});

test('a cluster serves two versions during a rolling upgrade, and their tables fail over', slow, async () => {
  const nats = await startNatsServer({ jetStream: true });
  onTestFinished(() => nats.remove());
  const env = { NATS_URL: nats.url, STARLING_LOG: 'jetstream', STARLING_LOG_REPLICAS: '1', DATABASE_URL: (await createDatabase()).url };
  const [first, second] = [await writeRunsExtension(1), await writeRunsExtension(2)];
  const startNode = async (roles: string, path: string) => start(await tempDir('node'), ['--roles', roles, '--extension', path], env);
  async function startProjections() {
    const node = launchStarling(['start', '--roles', 'projections', '--extension', second, '--data', await tempDir('node')], env);
    const kill = async () => void (node.child.kill('SIGKILL'), await node.ended);
    onTestFinished(kill);
    await eventually(() => node.output().includes('is ready'), 'the projections node is ready', 60_000);
    return kill;
  }
  const old = await startNode('gateway,actors,projections', first);
  const { token } = await register(old.url, 'ada');
  await postRun(old.url, token, 5);

  const upgraded = await startNode('gateway,actors', second);
  expect((await gqlResponse(upgraded.url, totalQuery)).errors).toMatchObject([{ extensions: { code: 'NOT_CAUGHT_UP' } }]);
  const killHolder = await startProjections();
  const position = await postRun(upgraded.url, token, 10);
  expect([await readTotal(old.url, position), await readTotal(upgraded.url, position)]).toEqual([15, 30]);
  expect(await succeed(['replay', 'extension', '--extension', second], env)).toContain('extension: the rows are equal, swapped');

  await startProjections();
  await old.stop();
  await killHolder();
  expect(await readTotal(upgraded.url, await postRun(upgraded.url, token, 20))).toBe(70);
  expect((await runStarling(['status'], { env })).output).toMatch(/running v2 +up to date[\s\S]*\(version 1\): they will be dropped/);
});

test('a node with workers reports a missing module without stack traces', async () => {
  const args = ['start', '--port', '0', '--cores', '4', '--data', await freshData('extension'), '--extension', 'missing.mjs'];
  const { exitCode, output } = await runStarling(args);
  expect(output).toContain('missing.mjs: the file does not exist');
  expect(output).not.toMatch(/^ +at /m);
  expect(exitCode).toBe(2);
});
