import { mkdir, readdir, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { expect, it } from 'vitest';
import { openTemporaryDirectory, removeOrphans } from '../../../src/platform/disk/temporary-directory.ts';
import { readProcessIdentity } from '../../../src/platform/disk/process-identity.ts';
import { tempDir } from '../../support/temp-dir.ts';

it("removes a node's temporary directory on release, or at the next start if the node was killed", async () => {
  const parent = await tempDir('temporary');
  const create = async (name: string, files: Readonly<Record<string, string>>) => {
    await mkdir(join(parent, name));
    for (const [file, text] of Object.entries(files)) await writeFile(join(parent, name, file), text);
  };
  const dead = JSON.stringify({ ...(await readProcessIdentity(process.pid)), pid: 4_194_304 });
  await create('starling-node-killed', { version: '1\n', 'lock.1': dead, 'control.sock': '' });
  await create('starling-node-unfinished', {});
  await create('starling-other', { version: '1\n', 'lock.1': dead });
  await writeFile(join(parent, 'starling-node-file'), '');
  const running = await openTemporaryDirectory(parent);
  const another = await openTemporaryDirectory(parent);
  const others = ['starling-node-file', 'starling-node-unfinished', 'starling-other'];
  expect((await readdir(parent)).toSorted()).toEqual([...others, basename(running.path), basename(another.path)].toSorted());
  await running.release();
  await another.release();
  expect((await readdir(parent)).toSorted()).toEqual(others);
});

it('has nothing to remove if the temporary directory does not exist', async () => {
  await expect(removeOrphans(join(await tempDir('temporary'), 'missing'))).resolves.toBeUndefined();
});
