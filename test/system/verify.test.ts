import { execFileSync } from 'node:child_process';
import { readFile, readdir, writeFile } from 'node:fs/promises';
import { getPriority } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { live } from '../../src/network/model/sql/live-schema.ts';
import { openDataDirectory } from '../../src/platform/disk/data-directory.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { openDatabase } from '../../src/projections/postgres/pg-database.ts';
import { writeClientRecords } from '../support/client-records.ts';
import { createFreshData } from '../support/fresh-data.ts';
import { writeGrowingLog } from '../support/growing-log.ts';
import { startLoad } from '../support/load.ts';
import { startPostgresWithTls } from '../support/postgres-with-tls.ts';
import { endOrphans, launchStarling, runStarling, startStarling } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';

interface Verified {
  readonly sound: boolean;
  readonly looked: Readonly<Record<string, Readonly<Record<string, number>>>>;
  readonly faults: readonly { readonly kind: string; readonly count: number; readonly examples: readonly string[] }[];
}

test('verify passes on a consistent system, and detects tampering whether or not a node is running', async () => {
  const folder = await tempDir('verify');
  const data = await createFreshData(join(folder, 'data'));
  const node = await startStarling({ dataDirectory: data });
  onTestFinished(async () => {
    await node.stop();
    await endOrphans(data);
  });
  const load = startLoad({ url: node.url, seed: 1, clients: 12, subscribers: 6, commandsPerSecond: 60, cuts: true });
  onTestFinished(() => load.close());
  const verify = async (...more: string[]) => {
    const { exitCode, output } = await runStarling(['verify', '--data', data, '--log-level', 'error', '--json', ...more], {
      timeoutMs: 100_000,
    });
    const report = /^\{[\s\S]*^\}/m.exec(output)?.[0];
    if (report === undefined) throw new Error(output);
    const { sound, looked, faults } = JSON.parse(report) as Verified;
    return { exitCode, sound, looked, found: faults.filter(({ count }) => count > 0) };
  };

  // Verify under load.
  await eventually(() => load.answered() > 60, 'some commands have completed', 60_000);
  expect(await verify('--users', '5')).toMatchObject({ exitCode: 0, sound: true, found: [], looked: { 'home timelines': { users: 5 } } });
  await eventually(() => load.answered() > 200, 'more commands have completed', 60_000);
  await load.finish();
  const records = await writeClientRecords([load], folder);
  await load.close();

  // Falsify one acknowledgment and remove one subscription event. All other records are correct.
  const acknowledged = (await readFile(records.acknowledged, 'utf8')).replace('"commandId":"', '"commandId":"never-');
  await writeFile(records.acknowledged, acknowledged);
  const lines = (await readFile(records.pushes, 'utf8')).split('\n');
  // The last event is a mention that the client waited for, so no later change can justify its absence.
  const last = lines.findLastIndex((line) => line.includes('"pushed"'));
  await writeFile(records.pushes, lines.toSpliced(last, 1).join('\n'));
  const running = await verify('--acknowledged', records.acknowledged, '--pushes', records.pushes, '--users', '0');
  expect(running).toMatchObject({
    sound: false,
    looked: { pushes: { subscribers: 12 } },
    exitCode: 1,
    found: [
      { kind: 'acknowledgedMissing', count: 1 },
      { kind: 'pushesLost', count: 1 },
    ],
  });
  expect(running.looked['acknowledged commands']!['accepted']).toBeGreaterThan(100);
  expect(running.looked['pushes']!['pushes']).toBeGreaterThan(50);
  expect(running.looked['pushes']!['notifications']).toBeGreaterThan(5);

  const database = await openDatabase(
    { host: join(data, 'postgres', 'socket'), user: 'starling', database: 'postgres' },
    { logger: silentLogger },
  );
  const deleteOne = `delete from ${live}.posts where place = (select min(place) from ${live}.posts)`;
  await database.query({ text: deleteOne }).finally(() => database.close());
  await node.stop();
  // Without a running node, verify starts PostgreSQL itself and stops it afterwards.
  const stopped = await runStarling(['verify', '--data', data], { timeoutMs: 100_000 });
  expect(stopped.exitCode).toBe(1);
  expect(stopped.output).toMatch(/posts missing, wrong or unexpected +1\n[\s\S]*entries missing +[1-9][\s\S]*: missing\n[\s\S]*NOT SOUND/);
  expect(await readdir(join(data, 'postgres', 'cluster'))).not.toContain('postmaster.pid');
  await (await openDataDirectory(data)).release();
});

test('verify works with a replica or a read-only role, and leaves nothing behind when killed', async () => {
  const access = ['host all all 127.0.0.1/32 trust'];
  const primary = await startPostgresWithTls(access, ['synchronous_commit=remote_apply', 'synchronous_standby_names=*']);
  onTestFinished(() => primary.stop());
  const replica = await startPostgresWithTls(access, [], primary);
  onTestFinished(() => replica.stop());
  const url = (role: string, { port }: { port: number }) => `postgresql://${role}@127.0.0.1:${port}/postgres`;
  const [data, TMPDIR] = [await tempDir('data'), await tempDir('tmp')];
  const follows = join(await tempDir('files'), 'follows.txt');
  await writeFile(follows, '1 2\n2 3\n');
  await runStarling(['import', '--data', data, '--follows', follows], { env: { DATABASE_URL: url('starling', primary) } });
  const database = await openDatabase({ url: url('starling', primary) }, { logger: silentLogger });
  const text = `update ${live}.users set bio = 'other' where handle = 'u1';
    create role reader login in role pg_read_all_data; revoke temporary on database postgres from public`;
  await database.query({ text }).finally(() => database.close());
  const scratches = async () => (await readdir(TMPDIR)).filter((name) => name.startsWith('starling-node-'));

  const { output } = await runStarling(['verify', '--data', data], { env: { TMPDIR, DATABASE_URL: url('starling', replica) } });
  expect(output.match(new RegExp(`^ {2}${live}\\..*`, 'gm')), output).toEqual([
    expect.stringMatching(/users \(handle u1, .*differs from the log in bio/),
  ]);
  expect(await scratches()).toEqual([]);

  const { child } = launchStarling(['verify', '--data', data], { TMPDIR, DATABASE_URL: url('reader', primary) });
  const lockFile = async () => readFile(join(TMPDIR, (await scratches())[0]!, 'postgres/cluster/postmaster.pid'), 'utf8');
  const pid = await eventually(async () => Number.parseInt(await lockFile()), 'verify has started a temporary PostgreSQL', 60_000);
  child.kill('SIGKILL');
  await eventually(async () => (await scratches()).length === 0, 'its files are gone');
  await eventually(async () => (await readFile(`/proc/${pid}/cmdline`, 'utf8').catch(() => '')) === '', 'its server has ended');
});

test('verify lowers its CPU priority for a large log', async () => {
  const folder = await tempDir('long');
  const [data, acknowledged] = [join(folder, 'data'), join(folder, 'answers')];
  await writeGrowingLog(data, 1_000);
  // Nothing writes to this FIFO, so verify blocks and keeps running.
  execFileSync('mkfifo', [acknowledged]);
  const { child } = launchStarling(['verify', '--data', data, '--acknowledged', acknowledged], {});
  onTestFinished(() => void child.kill('SIGKILL'));
  await expect.poll(() => getPriority(child.pid), { timeout: 30_000 }).toBeGreaterThanOrEqual(10);
});
