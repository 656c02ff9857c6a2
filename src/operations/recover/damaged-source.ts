import { join } from 'node:path';
import { LogCorrupt, type EventLog } from '../../events/event-log.ts';
import type { StreamName } from '../../events/ids.ts';
import { formatPosition } from '../../events/position.ts';
import { logFolder } from '../../platform/disk/data-directory.ts';
import { openLogToRead, type LogAddress, type LogPorts } from '../log-copy/log-address.ts';
import { readCommits } from '../log-copy/read-commits.ts';
import { asLog, commitsOf, fillGaps } from '../log-repair/commits.ts';
import { openDamagedLog } from '../log-repair/damaged-log.ts';
import { findGaps } from '../log-repair/gaps.ts';
import { createPlaceholders } from '../log-repair/give-up/placeholders.ts';
import { correctFlippedBit } from '../log-repair/remains.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import { exceeds, type Bounds } from './point.ts';
import type { OperationContext } from '../runtime/context.ts';

export interface SourceDamage {
  /** The commits that placeholders stand for. */
  readonly unreadable: readonly number[];
  /** Their streams, as far as they are known. */
  readonly streams: readonly StreamName[];
  readonly isEndCertain: boolean;
}

interface SourceLog {
  readonly log: EventLog;
  readonly damage?: SourceDamage | undefined;
}

interface Context {
  readonly ports: LogPorts;
  readonly operation: OperationContext;
}

/** A recovery also reads the commits after its point, to keep their restrictions. In an embedded log, it skips the damaged ones. */
export async function openSourceLog(address: LogAddress, { ports, operation }: Context): Promise<SourceLog> {
  if (address.engine !== 'lmdb') return openLogToRead(address, ports);
  let log: EventLog | undefined;
  try {
    ({ log } = await openLogToRead(address, ports));
    const total = (await log.tail())?.position.commit ?? 0;
    for await (const batch of readCommits(log, 'start', total, operation.signal)) {
      for (const { stream, commit } of batch) {
        const head = await log.head(stream);
        if (head === 'no-stream' || head.position.commit < commit) throw new LogCorrupt(`the index lacks commit ${commit}`);
      }
      operation.report({ phase: 'checking the log', done: batch.at(-1)!.commit, total, unit: 'commits' });
    }
    return { log };
  } catch (error) {
    await log?.close();
    if (!(error instanceof LogCorrupt)) throw error;
    return salvage(join(address.directory, logFolder), error, { ports, operation });
  }
}

async function salvage(folder: string, cause: LogCorrupt, { operation }: Context): Promise<SourceLog> {
  const damaged = await openDamagedLog(folder, operation.signal);
  try {
    if (damaged.descriptor === undefined) throw cause;
    const sound = fillGaps(damaged, { last: 0, at: (number) => correctFlippedBit(number, damaged.remainsOf(number)) });
    const gaps = await findGaps(sound, operation);
    const { commits, streams } = createPlaceholders(sound, gaps, damaged);
    return {
      log: { ...asLog(fillGaps(sound, commitsOf(commits)), damaged.descriptor), close: damaged.close },
      damage: { unreadable: gaps.missing, streams: [...new Set(streams.values())], isEndCertain: damaged.isEndCertain },
    };
  } catch (error) {
    await damaged.close();
    throw error;
  }
}

/**
 * An unreadable commit has no time, so it counts as after the point unless the next sound commit is before it.
 * @throws {OperationFailed} if the point is after the damage.
 */
export async function endBeforeDamage(bounds: Bounds, { log, logId, damage }: SourceLog & { readonly logId: string }): Promise<Bounds> {
  const first = damage?.unreadable[0];
  if (damage === undefined || first === undefined || bounds.commit < first) return bounds;
  const lastOfGap = damage.unreadable.findLast((number, index) => number === first + index)!;
  const next = await log.commitAt({ logId: log.id, commit: lastOfGap + 1, index: 0 });
  if (bounds.time < Infinity && (next === undefined || exceeds(next, bounds))) return { ...bounds, commit: first - 1 };
  const latest = formatPosition({ logId: logId as EventLog['id'], commit: first - 1, index: 0 });
  throw new OperationFailed(
    'NOTHING_TO_RECOVER',
    `commit ${first} is damaged or missing, and is not after the point: run "starling log repair" first${first > 1 ? `, or stop before it with --until ${latest}` : ''}`,
  );
}
