import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { pack } from '../../../src/operations/backup/archive.ts';
import { salvageEntries } from '../../../src/operations/backup/salvage-entries.ts';
import { seededRandom } from '../../../src/platform/random.ts';
import { seedsToRun } from '../../support/seeds.ts';
import { tempDir } from '../../support/temp-dir.ts';

const operation = { signal: new AbortController().signal, report: () => undefined };

test.for(seedsToRun(4))('damage to a backup file costs only the entry that it hits (seed %i)', async (seed) => {
  const random = seededRandom(seed);
  const below = (end: number) => Math.floor(random.float() * end);
  const [folder, file] = [await tempDir(), join(await tempDir(), 'backup.tar.gz')];
  // The content includes what looks like the header of an empty block, as JPEG files do.
  const contentOf = () => Buffer.alloc(100_000 + below(200_000), Buffer.concat([random.bytes(999), Buffer.from('000000ffff', 'hex')]));
  const entries = new Map(Array.from({ length: 12 }, (_, index) => [`media/${index}`, contentOf()]));
  async function* more() {
    for (const [name, content] of entries) yield { name, bytes: content.length, content: [content] };
  }
  await writeFile(join(folder, 'log'), contentOf());
  await pack(folder, ['log'], file, { ...operation, replace: false, more: more() });

  const bytes = await readFile(file);
  const first = bytes.indexOf('media/0');
  const inBlockHeader = first + bytes.readUInt16LE(first - 4) + 1;
  const damaged = [below(first), seed % 2 === 0 ? inBlockHeader : below(bytes.length)];
  for (const at of damaged) bytes[at]! ^= 1 << below(8);
  await writeFile(file, bytes);

  await salvageEntries(file, folder, new Set(entries.keys()), operation);
  const lost: string[] = [];
  for (const [name, content] of entries) if (!content.equals(await readFile(join(folder, name)).catch(() => Buffer.of()))) lost.push(name);
  expect(lost.length, `bytes ${damaged.join()}: ${lost.join()}`).toBeLessThanOrEqual(1);
});
