import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { cp, readdir, rename, truncate } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { LogCorrupt } from '../../../../src/events/event-log.ts';
import { journalFileName, logFileName, openLmdbLog } from '../../../../src/events/lmdb/log.ts';
import { eventTypes } from '../../../../src/network/events.ts';
import { logFolder, postgresFolder } from '../../../../src/platform/disk/data-directory.ts';
import { silentLogger as logger } from '../../../../src/platform/logger.ts';
import { seededRandom, systemRandom } from '../../../../src/platform/random.ts';
import { runCommand } from '../../../support/command-line.ts';
import { allCommits, logFiles } from '../../../support/editions.ts';
import { damageAtRandom } from '../../../support/file-damage.ts';
import { seedsToRun } from '../../../support/seeds.ts';
import { createTempDir, tempDir, type TempDir } from '../../../support/temp-dir.ts';
import { createSite, type Site } from './site.ts';
import { salvageLog } from '../../../../src/events/lmdb/salvage/salvage-log.ts';

let folder: TempDir;
let site: Site;
let original: Awaited<ReturnType<typeof readLog>>;

beforeAll(async () => {
  folder = await createTempDir('damage');
  site = await createSite(folder.path);
  // The backup opens the log, which clears its journal.
  await cp(join(site.data, logFolder, journalFileName), join(folder.path, journalFileName));
  assert.equal(await runCommand(['backup', site.backup, '--force', '--without-read-models', '--data', site.data]), 0);
  original = await readLog(site.data);
  await cp(join(folder.path, journalFileName), join(site.data, logFolder, journalFileName));
  // A repair is faster without the database, and needs it only to confirm the end of the log.
  await rename(join(site.data, postgresFolder), join(folder.path, postgresFolder));
});
afterAll(() => folder.remove());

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

test.each(seedsToRun(40))('random damage is harmless or reported, and a repair restores the original log (seed %i)', async (seed) => {
  const data = join(await tempDir('damage'), 'data');
  await cp(site.data, data, { recursive: true });
  const random = seededRandom(seed);
  if (seed % 2 === 0) await truncate(join(data, logFolder, journalFileName), 4096);
  const others = Array.from({ length: seed % 4 }, () => logFiles[Math.floor(random.float() * logFiles.length)]!);
  const damage = [logFileName, ...others].map((name) => damageAtRandom(join(data, logFolder, name), random)).join('; ');

  const read = await readLog(data).catch((error: unknown) => error);
  if (read instanceof LogCorrupt) expect(read.message, damage).toContain('starling log repair --from BACKUP');
  else expect(read, damage).toEqual(original);

  const salvaged = await salvageLog(join(data, logFolder));
  await salvaged.close();
  if (!salvaged.isEndCertain) await promisify(execFile)('cp', ['-a', join(folder.path, postgresFolder), data]);
  expect(await runCommand(['log', 'repair', '--from', site.backup, '--data', data]), damage).toBe(0);
  expect(await readLog(data), damage).toEqual(original);
  expect(await readdir(join(data, logFolder))).toEqual(logFiles);
});
