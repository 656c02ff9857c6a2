import { stat } from 'node:fs/promises';
import { dirname } from 'node:path';
import { freeBytes } from '../../platform/disk/disk-space.ts';
import { limits } from '../../config/limits.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import { megabytes } from '../../text/megabytes.ts';

/** A file is copied next to the backup and then compressed into it. This assumes that it compresses to half its size. */
export const packingFactor = 1.5;

/**
 * Refuses a backup that would not fit, or that would leave the running system without space. Returns the number of bytes to spare.
 * @throws {OperationFailed} with the sizes.
 */
export async function requireSpace(
  file: string,
  dataDirectory: string | undefined,
  { logBytes, imageBytes }: { readonly logBytes: number; readonly imageBytes: number },
): Promise<number> {
  const free = await freeBytes(dirname(file));
  const sharesDisk = dataDirectory !== undefined && (await stat(dirname(file))).dev === (await stat(dataDirectory)).dev;
  const reserve = sharesDisk ? limits.backupFreeBytesMin : 0;
  const spare = free - packingFactor * logBytes - imageBytes - reserve;
  if (spare >= 0) return spare;
  const needs = `about ${megabytes(packingFactor * logBytes)} for the log and ${megabytes(imageBytes)} for images`;
  const leaves = reserve > 0 ? `, and must leave ${megabytes(reserve)} for the data directory on the same disk` : '';
  throw new OperationFailed(
    'BACKUP_FILE',
    `${file} cannot be written: its disk has ${megabytes(free)} free, but the backup needs ${needs}${leaves}. Free some space or choose another disk`,
  );
}
