import { statfs } from 'node:fs/promises';

/** Network file systems, keyed by their statfs(2) magic numbers. The numbers are specific to Linux. */
const networkFileSystems = new Map([
  [0x69_69, 'NFS'],
  [0x51_7b, 'SMB'],
  [0xff_53_4d_42, 'SMB'],
  [0xfe_53_4d_42, 'SMB'],
  [0x01_02_19_97, '9P'],
  [0x00_c3_64_00, 'Ceph'],
  [0x0b_d0_0b_d0, 'Lustre'],
  [0x53_46_41_4f, 'AFS'],
]);

/** Returns the name of the network file system that a folder is on, or undefined for a local disk. */
export async function detectNetworkFileSystem(
  folder: string,
  statFileSystem: (folder: string) => Promise<{ readonly type: number }> = statfs,
): Promise<string | undefined> {
  if (process.platform !== 'linux') return undefined;
  // Some systems return the magic number as a signed integer.
  return networkFileSystems.get((await statFileSystem(folder)).type >>> 0);
}
