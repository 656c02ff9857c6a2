import { openLmdbLog } from '../../events/lmdb/log.ts';
import { formatPosition } from '../../events/position.ts';
import { silentLogger as logger } from '../../platform/logger.ts';
import { eventTypes } from '../../network/events.ts';
import { systemRandom as random } from '../../platform/random.ts';
import type { Manifest } from './manifest.ts';

/** Opens the copy as a log to check that it can be restored. Opening reads the heads of all streams without yielding. */
export async function describeCopy(folder: string): Promise<Pick<Manifest, 'logId' | 'commits' | 'position'>> {
  const copy = await openLmdbLog({ eventTypes, directory: folder, readOnly: true, random, logger });
  try {
    const tail = await copy.tail();
    return { logId: copy.id, commits: copy.commitCount, position: tail === undefined ? null : formatPosition(tail.position) };
  } finally {
    await copy.close();
  }
}
