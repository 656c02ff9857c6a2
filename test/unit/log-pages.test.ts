import { openSync, closeSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readBytes } from '../../src/events/lmdb/pages/page.ts';
import { tempDir } from '../support/temp-dir.ts';

test('a page of the log keeps no more memory alive than its own', async () => {
  const file = join(await tempDir('pages'), 'data');
  await writeFile(file, Buffer.alloc(8_192, 7));
  const fd = openSync(file, 'r');
  onTestFinished(() => closeSync(fd));
  const page = readBytes(fd, 4_096, 4_096);
  expect([page[0], page.buffer.byteLength]).toEqual([7, 4_096]);
});
