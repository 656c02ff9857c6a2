import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { systemClock } from '../../../platform/clock.ts';
import type { Logger } from '../../../platform/logger.ts';
import { systemRandom } from '../../../platform/random.ts';
import { asLog } from '../../log-repair/commits.ts';
import { openDamagedLog } from '../../log-repair/damaged-log.ts';
import { repeatErasures } from '../../log-repair/repeat-erasures.ts';
import { createFolder, replaceLogFile, scratchFolder, writeVerified } from '../../log-repair/replace-file.ts';
import type { OperationContext } from '../../runtime/context.ts';

/**
 * Redacts the log in `folder`, whose first commits were copied before an erasure that the commit `completion` records. Otherwise the log
 * would serve the erased content, and claim that it is gone.
 */
export async function eraseAgain(folder: string, completion: number, logger: Logger, operation: OperationContext): Promise<void> {
  const scratch = await createFolder(join(folder, scratchFolder));
  const source = await openDamagedLog(folder, operation.signal);
  try {
    const descriptor = source.descriptor!;
    const taken = Array.from({ length: completion }, (_, index) => index + 1);
    const log = asLog(source, descriptor);
    const commits = await repeatErasures(
      { commits: source, log, sound: source, taken, readModels: undefined, lostErasure: undefined },
      operation,
    );
    await writeVerified(commits, descriptor, scratch, { ports: { clock: systemClock, random: systemRandom, logger }, operation });
  } finally {
    await source.close();
  }
  await replaceLogFile(folder, scratch);
  await rm(scratch, { recursive: true });
}
