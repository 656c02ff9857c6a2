import { join } from 'node:path';
import { logFolder } from '../../platform/disk/data-directory.ts';
import { folderBytes, freeBytes } from '../../platform/disk/disk-space.ts';
import type { SystemAddress } from '../log-copy/system-location.ts';
import { refuse } from './context.ts';
import type { MoveSource } from './source.ts';
import { megabytes } from '../../text/megabytes.ts';

/** Checks a lower bound, because only the sizes of local files are known. A move that still runs out of space can be resumed. */
export async function requireSpace({ address, images }: MoveSource, to: SystemAddress): Promise<void> {
  if (to.engine === 'jetstream') return;
  const folders = [
    ...(address.engine === 'lmdb' ? [join(address.directory, logFolder)] : []),
    ...images.flatMap(({ store }) => ('folder' in store ? store.folder : [])),
  ];
  let missing = -(await freeBytes(to.directory)) - (await folderBytes(to.directory));
  for (const folder of folders) missing += await folderBytes(folder);
  if (missing > 0) refuse(`the disk of ${to.directory} is too small: free at least ${megabytes(missing)}, or choose another disk`);
}
