import { randomBytes } from 'node:crypto';
import { buffer } from 'node:stream/consumers';
import { expect, test } from 'vitest';
import { zipOf } from '../../../../src/network/reporting/export/zip.ts';
import { eventually } from '../../../support/wait-for.ts';

async function* oneFile(content: AsyncIterable<string | Buffer>) {
  yield { name: 'a.jpg', content };
}

async function* breaking() {
  yield 'half';
  throw new Error('the store is away');
}

test('a file that breaks off fails the whole ZIP', async () => {
  await expect(buffer(zipOf(oneFile(breaking())))).rejects.toThrow('the store is away');
});

test('a ZIP is made as it is read, and no further once its reader has left', async () => {
  let [made, read, hasEnded] = [0, 0, false];
  async function* endless() {
    try {
      for (; ; made += 65_536) yield randomBytes(65_536);
    } finally {
      hasEnded = true;
    }
  }
  for await (const chunk of zipOf(oneFile(endless()))) if ((read += (chunk as Buffer).length) > 1e6) break;
  await eventually(() => hasEnded, 'the file is given up');
  expect(made).toBeLessThan(5e6);
});
