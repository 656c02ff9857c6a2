import { decodeCommit, encodeCommit } from '../../../../src/events/codec.ts';
import type { RecordedCommit } from '../../../../src/events/event-log.ts';
import type { LogDescriptor } from '../../../../src/events/log-descriptor.ts';
import { eventTypes } from '../../../../src/network/events.ts';
import type { DamagedLog } from '../../../../src/operations/log-repair/damaged-log.ts';
import { planRepair } from '../../../../src/operations/log-repair/plan-repair.ts';
import type { ReadModels } from '../../../../src/operations/log-repair/read-models.ts';
import { operation } from '../../redaction/erase.ts';

export interface History extends LogDescriptor {
  readonly commits: readonly RecordedCommit[];
}

/** A log that has lost these commits without a trace, but still has its index. */
export function without({ id, namespace, commits }: History, ...lost: number[]): DamagedLog {
  return {
    descriptor: { id, namespace },
    last: commits.length,
    isEndCertain: true,
    at: (number) => (lost.includes(number) ? undefined : commits[number - 1]),
    remainsOf: () => undefined,
    heads: () => new Map(commits.map(({ stream, commit }) => [stream, { stream, commit, version: 0, index: 0 }])).values(),
    close: () => Promise.resolve(),
  };
}

/** Returns the repaired commits as they are read back from storage. */
export async function repair(damaged: DamagedLog, logs: readonly DamagedLog[] = [], readModels?: ReadModels) {
  const backups = logs.map((log) => ({ name: 'backup', log, discard: log.close }));
  const { commits, findings, descriptor } = await planRepair({ damaged, backups, readModels, now: Date.now() }, operation);
  const readBack = (number: number) => decodeCommit(encodeCommit(commits.at(number)!, eventTypes), number, eventTypes);
  return { ...findings, descriptor, commits: Array.from({ length: commits.last }, (_, index) => readBack(index + 1)) };
}
