import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { cp, readdir, readFile, rename, rm, stat, truncate, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { describeRepair } from '../../../../src/cli/output/repair-summary.ts';
import { readConfig } from '../../../../src/config/config.ts';
import { LogCorrupt } from '../../../../src/events/event-log.ts';
import { journalFileName, logFileName, openLmdbLog } from '../../../../src/events/lmdb/log.ts';
import { eventTypes } from '../../../../src/network/events.ts';
import { continuousSourceOf } from '../../../../src/operations/continuous-backup/service.ts';
import { renewalMarkerOf } from '../../../../src/operations/continuous-backup/write/source.ts';
import { openWriter } from '../../../../src/operations/continuous-backup/write/writer.ts';
import { repairLog } from '../../../../src/operations/log-repair/repair-log.ts';
import { logFolder, postgresFolder } from '../../../../src/platform/disk/data-directory.ts';
import { silentLogger as logger } from '../../../../src/platform/logger.ts';
import { seededRandom, systemRandom, type Random } from '../../../../src/platform/random.ts';
import { runCommand } from '../../../support/command-line.ts';
import { allCommits, logFiles } from '../../../support/editions.ts';
import { serveAsBucket } from '../../../support/faulty-bucket.ts';
import { damageAtRandom, flipBit } from '../../../support/file-damage.ts';
import { seedsToRun } from '../../../support/seeds.ts';
import { createTempDir, tempDir, type TempDir } from '../../../support/temp-dir.ts';
import { userClient } from '../../../support/user-client.ts';
import { startWholeSystem } from '../../../support/whole-system.ts';
import { createSite, type Site } from './site.ts';
import { salvageLog } from '../../../../src/events/lmdb/salvage/salvage-log.ts';

const { signal } = new AbortController();
const latePosts = 8;

let folder: TempDir;
let site: Site;
let original: Awaited<ReturnType<typeof readLog>>;

beforeAll(async () => {
  folder = await createTempDir('damage');
  site = await createSite(folder.path);
  await writeContinuousBackup();
  // The backup opens the log, which clears its journal.
  await cp(join(site.data, logFolder, journalFileName), join(folder.path, journalFileName));
  assert.equal(await runCommand(['backup', site.backup, '--force', '--without-read-models', '--data', site.data]), 0);
  original = await readLog(site.data);
  await cp(join(folder.path, journalFileName), join(site.data, logFolder, journalFileName));
  // A repair is faster without the database, and needs it only to confirm the end of the log.
  await rename(join(site.data, postgresFolder), join(folder.path, postgresFolder));
});
afterAll(() => folder.remove());

/** Two full backups, and small and merged files of commits between and after them. */
async function writeContinuousBackup(): Promise<void> {
  const system = await startWholeSystem({ data: site.data });
  const source = continuousSourceOf(system.node, { folder: join(folder.path, 'continuous') }, { name: 'test', backupDays: 7 }, signal);
  const { commits, upkeep, merger } = await openWriter(source, signal);
  const ann = userClient(system.urls[0], 'ann', site.annToken);
  for (let number = 0; number < latePosts; number += 1) {
    if (number === 4) await writeFile(renewalMarkerOf(site.data), '');
    await upkeep.run(signal);
    if (number === 3) await merger.run(signal);
    await ann.post(`Late post ${number}`);
    await commits.run(signal);
  }
  await system.caughtUp();
  await system.stop();
}

/** Serves a copy of the continuous backup in which some files are damaged, missing, refused or stall. */
async function damageBackup(random: Random) {
  const copy = await tempDir('continuous');
  await cp(join(folder.path, 'continuous'), copy, { recursive: true });
  const bucket = await serveAsBucket(copy);
  const faults = new Map<string, string>();
  const names = (await readdir(copy, { recursive: true })).filter((name) => /\.gz$|\.json$|part-/.test(name)).toSorted();
  for (const name of names) {
    const [path, fault] = [join(copy, name), ['flip', 'cut', 'delete', 'refuse', 'stall'][Math.floor(random.float() * 12)]];
    const at = Math.floor(random.float() * (await stat(path)).size);
    if (fault) faults.set(name, fault);
    if (fault === 'flip') flipBit(path, at);
    if (fault === 'cut') await truncate(path, at);
    if (fault === 'delete') await rm(path);
  }
  bucket.fault = ({ key }) => (['refuse', 'stall'] as const).find((fault) => fault === faults.get(key));
  function hasSoundCopy(commit: number): boolean {
    return names.some((name) => {
      const [, after = 0, last] = /(?:commits\/(\d+)-\w+|full\/[^_]+)_(\d+)-\w+(?:\.gz|\/part-00001)$/.exec(name) ?? [];
      return !faults.has(name) && Number(after) < commit && commit <= Number(last);
    });
  }
  return { bucket, faults: JSON.stringify([...faults]), hasSoundCopy };
}

/** Opens the log as a server does. */
async function readLog(data: string) {
  const log = await openLmdbLog({ eventTypes, directory: join(data, logFolder), random: systemRandom, logger });
  try {
    const commits = await allCommits(log);
    return { id: log.id, namespace: log.namespace, commits, heads: await Promise.all(commits.map(({ stream }) => log.head(stream))) };
  } finally {
    await log.close();
  }
}

test.each(seedsToRun(40))(
  'random damage is harmless or reported, and a repair restores the log with every sound file of a backup (seed %i)',
  async (seed) => {
    const data = join(await tempDir('damage'), 'data');
    await cp(site.data, data, { recursive: true });
    const random = seededRandom(seed);
    if (seed % 2 === 0) await truncate(join(data, logFolder, journalFileName), 4096);
    const others = Array.from({ length: seed % 4 }, () => logFiles[Math.floor(random.float() * logFiles.length)]!);
    const usesBucket = seed % 3 !== 0;
    if (usesBucket)
      for (const text of ['A post by dan', ...[0, 1, 2].map(() => `Late post ${Math.floor(random.float() * latePosts)}`)])
        for (const path of logFiles.map((name) => join(data, logFolder, name)))
          await writeFile(path, (await readFile(path, 'latin1')).replaceAll(text, '#'.repeat(text.length)), 'latin1');
    const damage = [logFileName, ...others].map((name) => damageAtRandom(join(data, logFolder, name), random)).join('; ');

    const read = await readLog(data).catch((error: unknown) => error);
    if (read instanceof LogCorrupt) expect(read.message, damage).toContain('starling log repair --from BACKUP');
    else expect(read, damage).toEqual(original);

    const salvaged = await salvageLog(join(data, logFolder));
    await salvaged.close();
    if (!salvaged.isEndCertain) await promisify(execFile)('cp', ['-a', join(folder.path, postgresFolder), data]);
    if (usesBucket) {
      const { bucket, faults, hasSoundCopy } = await damageBackup(random);
      const context = {
        config: readConfig({ data }, {}),
        ports: { clock: bucket.clock, random: systemRandom, logger },
        operation: { signal, report: () => undefined },
      };
      const { backups } = await repairLog({ from: [bucket.url, site.backup], isDryRun: false, mayGiveUp: false }, context);
      const fromFile = backups.find(({ name }) => name === site.backup)?.taken ?? [];
      expect(fromFile.filter(hasSoundCopy), `${damage}; ${faults}`).toEqual([]);
    } else expect(await runCommand(['log', 'repair', '--from', site.backup, '--data', data]), damage).toBe(0);
    expect(await readLog(data), damage).toEqual(original);
    expect(await readdir(join(data, logFolder))).toEqual(logFiles);
  },
);

describe('with a damaged post', () => {
  async function damagePost() {
    const [data, backup] = [join(await tempDir('damage'), 'data'), await tempDir('continuous')];
    await cp(site.data, data, { recursive: true });
    await cp(join(folder.path, 'continuous'), backup, { recursive: true });
    for (const path of logFiles.map((name) => join(data, logFolder, name)))
      await writeFile(path, (await readFile(path, 'latin1')).replaceAll('Late post 1', '###########'), 'latin1');
    const bucket = await serveAsBucket(backup);
    const ports = { clock: bucket.clock, random: systemRandom, logger };
    const context = { config: readConfig({ data }, {}), ports, operation: { signal, report: () => undefined } };
    const repair = async (...from: string[]) => describeRepair(await repairLog({ from, isDryRun: true, mayGiveUp: true }, context));
    const files = (await readdir(backup, { recursive: true })).toSorted().map((name) => join(backup, name));
    return {
      backup,
      bucket,
      repair,
      parts: files.filter((path) => path.includes('part-')),
      segments: files.filter((path) => path.includes('commits/')),
    };
  }

  test("a repair names the server's folder, and each file that it could not read", async () => {
    const { backup, repair, parts, segments } = await damagePost();
    for (const path of [...parts, segments.at(-2)!]) await truncate(path, 20);
    expect(await repair(backup)).toEqual([
      expect.stringContaining('1 damaged'),
      expect.stringMatching(`^Found commit \\d+ in ${join(backup, (await readdir(backup))[0]!)}\\.$`),
      `Warning: ${parts[1]} is missing or damaged`,
      `Warning: ${segments.at(-2)} is damaged`,
    ]);
  });

  test('a backup that is out of reach does not hide the next one, but keeps its commits from being given up', async () => {
    const { backup, bucket, repair, parts, segments } = await damagePost();
    await rm(parts[1]!);
    bucket.fault = ({ key }) => (segments[0]!.endsWith(key) && key.endsWith('.gz') ? 'refuse' : undefined);
    await expect(repair(bucket.url)).rejects.toThrow(/Nothing was changed.*commits\/.* cannot be read: S3: status 403/s);
    bucket.close();
    expect(await repair(bucket.url, '/no/such/file', backup)).toEqual(
      [/1 damaged/, /^Found commit/, /ECONNREFUSED/, /no such file/].map((pattern) => expect.stringMatching(pattern)),
    );
    await expect(repair(bucket.url)).rejects.toThrow(/leave it out of --from.*ECONNREFUSED/s);
  });

  test('a repair finds a commit whose file is merged while it reads', async () => {
    const { bucket, repair, parts, segments } = await damagePost();
    await rm(parts[1]!);
    const [first, second] = segments as [string, string];
    bucket.fault = async ({ method, key }) => {
      if (method !== 'GET' || !first.endsWith(key)) return;
      const lines = await Promise.all([first, second].map(async (path) => gunzipSync(await readFile(path))));
      await writeFile(first.replace(/_[^_]*$/, second.slice(second.lastIndexOf('_'))), gzipSync(lines.join('\n')));
      await rm(first);
    };
    expect(await repair(bucket.url)).toEqual([expect.any(String), expect.stringMatching(/^Found commit/)]);
  });
});
