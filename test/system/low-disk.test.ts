import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { isDiskLow } from '../../src/node/storage.ts';
import { startErasingNode } from '../support/erasure/erasing-node.ts';
import { createFreshData } from '../support/fresh-data.ts';
import { canMount, mountDisk } from '../support/small-disk.ts';

test.each([
  [5, 1],
  [40, 4],
  [4_000, 10],
])('a disk of %i GiB is low with less than %i GiB free', (size, threshold) => {
  const isLowWith = (free: number) => isDiskLow({ usedBytes: (size - free) * 2 ** 30, freeBytes: free * 2 ** 30 });
  expect([isLowWith(threshold - 0.1), isLowWith(threshold + 0.1)]).toEqual([true, false]);
});

test.skipIf(!canMount())('status and the metrics warn while the disk still has room (needs to mount a tmpfs)', async () => {
  const disk = await mountDisk('size=900m');
  const node = await startErasingNode({ dataDirectory: await createFreshData(join(disk, 'data')) });
  onTestFinished(() => node.remove());
  const { gateway } = JSON.parse((await node.run('status', '--json')).output);
  const scrape = async () => (await fetch(`${gateway.url}/metrics`)).text();

  const { exitCode, output } = await node.run('status');
  expect(exitCode).toBe(0);
  expect(output).toMatch(/Storage:\n +disk +\d+ MB free of 944 MB \(log, database/);
  expect(output).toMatch(/working, with warnings\n +the disk that holds .* has only \d+ MB left: enlarge it[^\n]*\n$/);
  expect(await scrape()).toContain('starling_storage_low{store="database"} 1');

  execFileSync('mount', ['-o', 'remount,size=4g', disk]);
  expect((await node.run('status')).output).toContain('all is well');
  expect(await scrape()).toMatch(/starling_storage_free_bytes\{store="log"\} 4\d{9}\n[^]*starling_storage_low\{store="log"\} 0/);
});
