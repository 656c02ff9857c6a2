import { readFile, readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { limits } from '../../src/config/limits.ts';
import { openLmdbLog } from '../../src/events/lmdb/log.ts';
import { eventTypes } from '../../src/network/events.ts';
import { projections } from '../../src/network/tables.ts';
import { logFolder } from '../../src/platform/disk/data-directory.ts';
import { silentLogger as logger } from '../../src/platform/logger.ts';
import { systemRandom as random } from '../../src/platform/random.ts';
import { createWriter } from '../integration/projections/writer.ts';
import { livedInData } from '../support/lived-in/lived-in-data.ts';
import { endOrphans, launchStarling, runStarling, startStarling } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';

const slow = { timeout: 180_000 };

async function succeed(...args: string[]): Promise<string> {
  const { exitCode, output } = await runStarling(args);
  expect(exitCode, output).toBe(0);
  return output;
}

async function startUntilReady(dataDirectory: string, ...args: string[]) {
  const node = await startStarling({ dataDirectory, args });
  onTestFinished(async () => void (await node.stop()));
  expect((await fetch(`${node.url}/healthz`)).status).toBe(200);
  await eventually(async () => (await fetch(`${node.url}/readyz`)).ok, 'the node is ready', 60_000);
  return node;
}

/** Registers users directly in the log of a stopped system. */
async function appendUsers(data: string, count: number, first: number): Promise<void> {
  const log = await openLmdbLog({ eventTypes, directory: join(data, logFolder), random, logger });
  const writer = createWriter(log);
  for (let start = first; start < first + count; start += 100)
    await Promise.all(Array.from({ length: 100 }, (_, index) => writer.register(start + index, Date.now())));
  await log.close();
}

let backup: Promise<Buffer> | undefined;

/** Returns a backup whose snapshots are 100 events behind its log. */
async function createBackup(): Promise<Buffer> {
  const data = await livedInData('source');
  await (await startUntilReady(data)).stop();
  await appendUsers(data, 100, 0);
  const [file, small] = [join(data, '../backup.tar.gz'), join(data, '../small.tar.gz')];
  await succeed('backup', file, '--data', data);
  await succeed('backup', small, '--data', data, '--without-read-models');
  expect(await succeed('restore', small, '--data', join(data, '../small'))).not.toContain('snapshot');
  return readFile(file);
}

async function prepare(damage = (bytes: Buffer): Buffer => bytes): Promise<{ file: string; data: string }> {
  const folder = await tempDir('restore');
  const [file, data] = [join(folder, 'backup.tar.gz'), join(folder, 'data')];
  await writeFile(file, damage(Buffer.from(await (backup ??= createBackup()))));
  onTestFinished(() => endOrphans(data));
  return { file, data };
}

async function killWhileLoading(data: string): Promise<void> {
  const { child, output, ended } = launchStarling(['start', '--data', data, '--port', '0']);
  await eventually(() => /"projection":"network","phase":"loading/.test(output()), 'the load has begun', 60_000);
  child.kill('SIGKILL');
  await ended;
}

test('a restore applies only the events after the snapshot, even after kill -9 and with worker processes', slow, async () => {
  const { file, data } = await prepare();
  expect(await succeed('restore', file, '--data', data)).toContain(projections.map(({ name }) => name).join(', '));
  await killWhileLoading(data);
  const { url } = await startUntilReady(data, '--cores', '4');
  const [, applied] = /projected_events_total\{projection="network"\} (\d+)/.exec(await (await fetch(`${url}/metrics`)).text()) ?? [];
  // Each start also records its run in the log.
  expect(Number(applied)).toBeGreaterThanOrEqual(100);
  expect(Number(applied)).toBeLessThan(110);
  await succeed('verify', '--data', data);
  expect(await readdir(data)).not.toContain('read-models');
});

test('without a snapshot, the first start uses the bulk loader, even after kill -9', slow, async () => {
  const { file, data } = await prepare();
  expect(await succeed('restore', file, '--data', data, '--without-read-models')).not.toContain('snapshot');
  await appendUsers(data, limits.bulkLoadCommitsMin, 100);
  await killWhileLoading(data);
  const { output } = await startUntilReady(data, '--cores', '4');
  expect(output()).toContain('"projection":"network","source":"log"');
  expect(await succeed('replay', 'network', '--data', data)).toMatch(/network: the rows are equal[^]*search: the rows are equal/);
});

/** The offset of the last gzip member, which holds the snapshots. */
const snapshotsAt = (bytes: Buffer): number => bytes.lastIndexOf(bytes.subarray(0, 10));

test.each<[string, (bytes: Buffer) => Buffer]>([
  ['truncated', (bytes) => bytes.subarray(0, snapshotsAt(bytes) + 10_000)],
  ['missing', (bytes) => bytes.subarray(0, snapshotsAt(bytes))],
  ['overwritten', (bytes) => bytes.fill(0xff, snapshotsAt(bytes) + 10_000, snapshotsAt(bytes) + 11_000)],
])('the rest of a backup is restored if its snapshots are %s', slow, async (_, damage) => {
  const { file, data } = await prepare(damage);
  const output = await succeed('restore', file, '--data', data);
  expect(output).toContain('Warning: ignored the snapshot of the read model "network"');
  const names = await readdir(data, { recursive: true });
  expect(names).toContain('log/log.mdb');
  expect(names).not.toContain('read-models/network.copy');
});

test('a recovery and a copy of the log carry no snapshot, because they can leave out events', slow, async () => {
  const { file, data } = await prepare();
  await succeed('restore', file, '--data', data);
  await succeed('recover', file, `${data}-recovered`, '--until', 'end');
  await succeed('log', 'copy', data, `${data}-copied`);
  for (const target of [`${data}-recovered`, `${data}-copied`])
    expect((await readdir(target, { recursive: true })).join()).not.toContain('read-models');
});
