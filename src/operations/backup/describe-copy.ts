import { LogCorrupt, type EventLog } from '../../events/event-log.ts';
import { openLmdbLog } from '../../events/lmdb/log.ts';
import { formatPosition } from '../../events/position.ts';
import { silentLogger as logger } from '../../platform/logger.ts';
import { eventTypes } from '../../network/events.ts';
import { systemRandom as random } from '../../platform/random.ts';
import type { PauseIfDue } from '../../platform/throttle.ts';
import { readCommits } from '../log-copy/read-commits.ts';
import { inheritedDamage, type Manifest } from './manifest.ts';

interface CopyDescription extends Pick<Manifest, 'logId' | 'commits' | 'position'> {
  /** Describes the first commit that this version cannot decode. */
  readonly unreadable: string | undefined;
}

/** Opens the copy as a log to check that it can be restored. */
export async function describeCopy(folder: string, signal: AbortSignal, pauseIfDue: PauseIfDue): Promise<CopyDescription> {
  const copy = await openLmdbLog({ eventTypes, directory: folder, readOnly: true, random, logger });
  try {
    const tail = await copy.tail();
    const unreadable = await findUnreadable(copy, copy.commitCount, signal, pauseIfDue);
    return { logId: copy.id, commits: copy.commitCount, position: tail === undefined ? null : formatPosition(tail.position), unreadable };
  } finally {
    await copy.close();
  }
}

/** A backup may have salvaged every commit of a damaged log. */
export async function hasLostCommits(unpacked: string, manifest: Manifest): Promise<boolean> {
  if (!inheritedDamage(manifest).some(({ part }) => part === 'log')) return false;
  return (await describeCopy(unpacked, new AbortController().signal, () => undefined)).unreadable !== undefined;
}

/** A running node does not notice such a commit if its projections have already passed it, but a restore would stop there. */
async function findUnreadable(log: EventLog, last: number, signal: AbortSignal, pauseIfDue: PauseIfDue): Promise<string | undefined> {
  try {
    for await (const _ of readCommits(log, 'start', last, signal)) await pauseIfDue();
    return undefined;
  } catch (error) {
    if (error instanceof LogCorrupt) return error.message;
    throw error;
  }
}
