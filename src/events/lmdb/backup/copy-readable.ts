import { LogCorrupt, type EventLog, type RecordedCommit } from '../../event-log.ts';
import type { EventTypes } from '../../event-types.ts';
import { isLogDamage } from '../../observe-damage.ts';
import { encodedCommit } from '../format.ts';
import { emptyCheckpoint, indexCheckpointAfter } from '../index-checkpoint.ts';
import { NumberSet } from '../number-set.ts';
import { lostCommit, type LogFindings } from './copy-file.ts';
import { createCopyTarget } from './target.ts';

const readsAtOnce = 64;

interface Options {
  /** The last commit that the log is known to have had. */
  readonly last: number;
  readonly eventTypes: EventTypes;
  readonly signal: AbortSignal;
  readonly onProgress: (commit: number) => void;
}

/**
 * Does for a damaged log of another engine what `copyLogFile` does for an embedded one. It asks for each commit by number, because a
 * subscription ends at the first gap, so the log must be dense.
 */
export async function copyReadableCommits(
  log: EventLog,
  to: string,
  { last, eventTypes, signal, onProgress }: Options,
): Promise<LogFindings> {
  const findings: LogFindings = {};
  const [readable, superseded] = [new NumberSet(), new NumberSet()];
  let checkpoint = emptyCheckpoint;
  const target = await createCopyTarget(to);

  async function put(number: number, found: RecordedCommit | Error): Promise<void> {
    if (found instanceof Error) {
      findings.log ??= found.message;
      return target.putCommit(number, lostCommit);
    }
    readable.add(number);
    superseded.add(found.predecessor ?? 0);
    checkpoint = indexCheckpointAfter(checkpoint, [found], eventTypes);
    const { encoded, head } = encodedCommit(log.id, found, eventTypes);
    await target.putCommit(number, encoded);
    await target.putHead(found.stream, head);
  }

  try {
    for (let first = 1; first <= last; first += readsAtOnce) {
      signal.throwIfAborted();
      const length = Math.min(readsAtOnce, last - first + 1);
      const batch = await Promise.all(Array.from({ length }, (_, offset) => readOrExplain(log, first + offset)));
      for (const [offset, found] of batch.entries()) await put(first + offset, found);
      onProgress(first + length - 1);
    }
    // The index ends before a lost commit that may be the head of a stream, so that nothing is appended until the repair.
    let indexed = 0;
    while (readable.has(indexed + 1) || superseded.has(indexed + 1)) indexed += 1;
    await target.finish({ id: log.id, namespace: log.namespace, copyOf: log.id }, { ...checkpoint, indexed });
    return findings;
  } finally {
    await target.close();
  }
}

async function readOrExplain(log: EventLog, commit: number): Promise<RecordedCommit | Error> {
  try {
    return (await log.commitAt({ logId: log.id, commit, index: 0 })) ?? new LogCorrupt(`commit ${commit} is missing from the log`);
  } catch (error) {
    if (isLogDamage(error)) return error as Error;
    throw error;
  }
}
