import { stat } from 'node:fs/promises';
import { dirname } from 'node:path';
import { freeBytes } from '../../platform/disk/disk-space.ts';
import { limits } from '../../config/limits.ts';
import { JobFailed } from '../jobs/job-failed.ts';
import { megabytes } from '../../text/megabytes.ts';

/** The log is copied next to the backup and then compressed into it. This assumes that it compresses to half its size. */
const logFactor = 1.5;

/**
 * Refuses a backup that would not fit, or that would leave the running system without space.
 * @throws {JobFailed} with the sizes.
 */
export async function requireSpace(
  file: string,
  dataDirectory: string,
  { logBytes, imageBytes }: { readonly logBytes: number; readonly imageBytes: number },
): Promise<void> {
  const [free, target, data] = await Promise.all([freeBytes(dirname(file)), stat(dirname(file)), stat(dataDirectory)]);
  const reserve = target.dev === data.dev ? limits.backupFreeBytesMin : 0;
  if (logFactor * logBytes + imageBytes + reserve <= free) return;
  const needs = `about ${megabytes(logFactor * logBytes)} for the log and ${megabytes(imageBytes)} for images`;
  const leaves = reserve > 0 ? `, and must leave ${megabytes(reserve)} for the data directory on the same disk` : '';
  throw new JobFailed(
    'BACKUP_FILE',
    `${file} cannot be written: its disk has ${megabytes(free)} free, but the backup needs ${needs}${leaves}. Free some space or choose another disk`,
  );
}
