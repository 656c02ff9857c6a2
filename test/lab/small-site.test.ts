import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Result } from '../../bench/harness.ts';
import { measureSmallSite } from '../../bench/scenarios/small-site.ts';
import { quickSizes } from '../../bench/sizes.ts';
import { canLimitMemory } from '../../lab/memory-limit.ts';
import { tempDir } from '../support/temp-dir.ts';

// The benchmark runs the same steps with a year of data.
test('a small site serves apps, an upload and every job within 512 MB, and says that video needs more', async ({ skip }) => {
  if (!canLimitMemory()) skip('a memory limit needs root and the cgroup memory controller');
  // The files of a tmpfs would count against the limit.
  const folder = await tempDir('small-site', '/var/tmp');
  const results: Result[] = [];
  for await (const result of measureSmallSite({ folder, sizes: quickSizes, progress: () => undefined })) results.push(result);
  expect(results.map(({ title }) => title).join()).toMatch(/browsing.*upload.*backup.*replay.*erasure/);
  expect(await readFile(join(folder, 'small-site.log'), 'utf8')).toMatch(/Video +off/);
}, 300_000);
