import { statfs } from 'node:fs/promises';

/** File systems on other machines, by the magic numbers of the kernel (statfs(2)). Elsewhere than on Linux the numbers mean other things. */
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

/** Name of the network file system that a folder is on; undefined for a local disk. */
export async function networkFileSystemOf(
  folder: string,
  look: (folder: string) => Promise<{ readonly type: number }> = statfs,
): Promise<string | undefined> {
  if (process.platform !== 'linux') return undefined;
  // Some systems give the number with its sign.
  return networkFileSystems.get((await look(folder)).type >>> 0);
}
