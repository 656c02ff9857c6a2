import { randomBytes } from 'node:crypto';
import { buffer } from 'node:stream/consumers';
import { expect, test } from 'vitest';
import { createZipStream } from '../../../../src/network/integration/export/zip.ts';
import { eventually } from '../../../support/wait-for.ts';

async function* oneFile(content: AsyncIterable<string | Buffer>) {
  yield { name: 'a.jpg', content };
}

async function* failing() {
  yield 'half';
  throw new Error('the store is unavailable');
}

test('a file whose stream fails makes the whole ZIP fail', async () => {
  await expect(buffer(createZipStream(oneFile(failing())))).rejects.toThrow('the store is unavailable');
});

test('a ZIP is generated on demand, and generation stops when the reader closes it', async () => {
  let [generated, read, hasEnded] = [0, 0, false];
  async function* endless() {
    try {
      for (; ; generated += 65_536) yield randomBytes(65_536);
    } finally {
      hasEnded = true;
    }
  }
  for await (const chunk of createZipStream(oneFile(endless()))) if ((read += (chunk as Buffer).length) > 1e6) break;
  await eventually(() => hasEnded, 'the file’s stream is closed');
  expect(generated).toBeLessThan(5e6);
});
