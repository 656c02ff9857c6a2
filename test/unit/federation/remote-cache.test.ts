import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { RemoteMediaCache } from '../../../src/media/remote-cache.ts';
import { systemClock } from '../../../src/platform/clock.ts';
import { tempDir } from '../../support/temp-dir.ts';

const fileBytes = 8_192;
const filesMax = 10;
const laterClock = { ...systemClock, now: () => Date.now() + 3_600_000 };

async function setUp() {
  const parent = await tempDir('remote-cache');
  const folder = join(parent, 'remote');
  const open = () => new RemoteMediaCache(folder, filesMax * fileBytes, laterClock);
  async function add(cache: RemoteMediaCache, name: string): Promise<void> {
    await writeFile(join(parent, name), Buffer.alloc(fileBytes));
    await cache.add(`${name}.small`, join(parent, name), fileBytes);
  }
  return { folder, open, add };
}

test('stays within its size when gateways share it, and keeps what was used recently', async () => {
  const { open, add } = await setUp();
  const [first, second] = [open(), open()];
  await add(first, 'popular');
  for (let count = 0; count < 2 * filesMax; count += 1) {
    expect(await second.touch('popular.small')).toBe(true);
    await add(count % 2 === 0 ? first : second, `file${count}`);
    let used = 0;
    for await (const { bytes } of first.store.list()) used += bytes;
    expect(used).toBeLessThanOrEqual(filesMax * fileBytes);
  }
});

test('removes what was stored before an erasure, even if it has been used since', async () => {
  const { open, add } = await setUp();
  const cache = open();
  await add(cache, 'old');
  await cache.trim(Date.now() - 600_000);
  expect(await cache.touch('old.small')).toBe(true);
  await cache.trim(Date.now() + 600_000);
  expect(await cache.touch('old.small')).toBe(false);
});

test('keeps working after its folder is deleted', async () => {
  const { folder, open, add } = await setUp();
  const cache = open();
  await add(cache, 'before');
  await rm(folder, { recursive: true });
  await add(cache, 'after');
  expect([await cache.touch('before.small'), await cache.touch('after.small')]).toEqual([false, true]);
});
