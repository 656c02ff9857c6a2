import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { StoreAddress } from '../../../../src/config/addresses/media-store.ts';
import { readConfig } from '../../../../src/config/config.ts';
import { createShutdownStack } from '../../../../src/node/shutdown-stack.ts';
import { putFullBackup } from '../../../../src/operations/continuous-backup/format/full-backups.ts';
import { snapshotOf } from '../../../../src/operations/continuous-backup/format/names.ts';
import { openFolderStore } from '../../../../src/operations/continuous-backup/store/folder-store.ts';
import { openBackups } from '../../../../src/operations/log-repair/open-backups.ts';
import { anyCommit, type Unread } from '../../../../src/operations/log-repair/unread-backups.ts';
import { systemClock } from '../../../../src/platform/clock.ts';
import { silentLogger as logger } from '../../../../src/platform/logger.ts';
import { systemRandom as random } from '../../../../src/platform/random.ts';
import { serveAsBucket } from '../../../support/faulty-bucket.ts';
import { tempDir } from '../../../support/temp-dir.ts';

async function findUnread(location: StoreAddress, clock = systemClock): Promise<Unread[]> {
  const [data, stack] = [await tempDir('repair'), createShutdownStack(logger)];
  onTestFinished(() => stack.stop());
  const unread: Unread[] = [];
  const operation = { signal: new AbortController().signal, report: () => undefined };
  const context = { config: readConfig({ data }, {}), ports: { clock, random, logger }, operation, stack };
  await Array.fromAsync(openBackups([location], data, { ...context, onUnread: (each) => void unread.push(each) }));
  return unread;
}

test('an empty directory or bucket is out of reach', async () => {
  const folder = await tempDir('empty');
  for (const location of [{ folder }, (await serveAsBucket(folder)).address])
    expect(await findUnread(location)).toEqual([{ problem: expect.stringContaining('contains no complete'), mayHave: anyCommit }]);
});

test('an index that cannot be read is out of reach, and not damaged', async () => {
  const folder = await tempDir('continuous');
  const file = join(await tempDir('full'), 'full.tar.gz');
  await writeFile(file, 'content');
  await putFullBackup(openFolderStore(folder, {}), snapshotOf(0, { commit: 7, hash: 'a'.repeat(12) }), { file, mediaIds: [] });
  const bucket = await serveAsBucket(folder);
  bucket.fault = ({ key }) => (key.endsWith('backup.json') ? 'refuse' : undefined);
  expect(await findUnread(bucket.address, bucket.clock)).toEqual([
    { problem: expect.stringContaining('backup.json cannot be read'), mayHave: { after: 0, last: 7 } },
  ]);
});
