import { chown, readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { logFileName, openLmdbLog, type LmdbEventLog } from '../../src/events/lmdb/log.ts';
import { eventTypes } from '../../src/network/events.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { systemRandom } from '../../src/platform/random.ts';
import { appendPost, logFiles, rewrite } from '../support/editions.ts';
import { tempDir } from '../support/temp-dir.ts';

const isRoot = process.getuid?.() === 0;

async function openLog(directory: string, readOnly = false): Promise<LmdbEventLog> {
  const log = await openLmdbLog({ eventTypes, directory, readOnly, random: systemRandom, logger: silentLogger });
  onTestFinished(() => log.close());
  return log;
}

test.skipIf(!isRoot)('the files that root creates belong to the owner of the directory', async () => {
  const [directory, owner] = [await tempDir('log'), 65_534];
  await chown(directory, owner, owner);
  const owners = () => Promise.all(logFiles.map(async (name) => (await stat(join(directory, name))).uid));
  const log = await openLog(directory);
  await appendPost(log, 0, 'kept');
  await rewrite(log);
  await log.close();
  expect(await owners()).toEqual(logFiles.map(() => owner));
});

test('a reader uses no lock, so it can neither delay the writer nor make the file grow', async () => {
  const [directory, copy] = [await tempDir('log'), await tempDir('copy')];
  const log = await openLog(directory);
  await appendPost(log, 0, 'kept');
  await log.backup(join(copy, logFileName));
  await (await openLog(copy, true)).backup(join(directory, 'second'));
  expect(await readdir(copy)).toEqual([logFileName]);
});
