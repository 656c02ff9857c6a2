import { tmpdir } from 'node:os';
import { expect, test } from 'vitest';
import { detectNetworkFileSystem } from '../../../src/platform/disk/network-file-system.ts';

test.skipIf(process.platform !== 'linux')('recognizes network file systems, even if the type number is signed', async () => {
  const typed = (type: number) => detectNetworkFileSystem('/data', async () => ({ type }));
  expect(await typed(0x6969)).toBe('NFS');
  expect(await typed(0xff534d42 | 0)).toBe('SMB');
  expect(await typed(0xef53), 'ext4').toBe(undefined);
  expect(await detectNetworkFileSystem(tmpdir())).toBe(undefined);
});
