import type { EventLog, RecordedCommit } from '../../events/event-log.ts';
import type { StreamName } from '../../events/ids.ts';
import type { Position } from '../../events/position.ts';
import type { OperationContext } from '../runtime/context.ts';
import { describeDifference } from './copy-log.ts';
import { iterateCommits } from './read-commits.ts';

export interface LogComparison {
  /** Commits and events that both logs have. */
  readonly commits: number;
  readonly events: number;
  readonly different: number;
  /** Commits in the source that the target lacks. */
  readonly missing: number;
  /** Commits that only the target has, which means that it has been written to since the copy. */
  readonly added: number;
  /** Describes the first difference. */
  readonly firstDifference: string | undefined;
}

/**
 * Compares the source up to `upTo` (undefined if it is empty) with the whole target. Positions are compared too if the copy preserved them.
 */
export async function compareLogs(
  from: EventLog,
  to: EventLog,
  upTo: Position | undefined,
  { signal, report }: OperationContext,
): Promise<LogComparison> {
  const samePositions = from.id === to.id;
  const last = upTo?.commit ?? 0;
  const sourceCommits = iterateCommits(from, last, signal);
  const targetCommits = iterateCommits(to, (await to.tail())?.position.commit ?? 0, signal);
  const found = { commits: 0, events: 0, different: 0, missing: 0, added: 0, firstDifference: undefined as string | undefined };
  const lastCommitByStream = new Map<StreamName, number>();
  try {
    for (;;) {
      const source = (await sourceCommits.next()).value;
      const target = (await targetCommits.next()).value;
      if (source === undefined && target === undefined) break;
      if (source === undefined) {
        found.added = 1 + (await countRest(targetCommits));
        break;
      }
      if (target === undefined) {
        found.missing += 1;
        found.firstDifference ??= `${describeCommit(source)}: missing in TO`;
        continue;
      }
      const difference = describeDifference(source, target, samePositions) ?? chainDifference(target, lastCommitByStream);
      lastCommitByStream.set(target.stream, target.commit);
      found.commits += 1;
      found.events += source.events.length;
      if (difference !== undefined) {
        found.different += 1;
        found.firstDifference ??= `${describeCommit(source)}: ${difference}`;
      }
      if (found.commits % 1_000 === 0) report({ phase: 'verify', done: source.commit, total: last, unit: 'commits' });
    }
    report({ phase: 'verify', done: last, total: last, unit: 'commits' });
    return found;
  } finally {
    await sourceCommits.return(undefined);
    await targetCommits.return(undefined);
  }
}

async function countRest(commits: AsyncGenerator<RecordedCommit, undefined>): Promise<number> {
  let count = 0;
  while (!(await commits.next()).done) count += 1;
  return count;
}

function chainDifference({ stream, predecessor }: RecordedCommit, lastCommitByStream: ReadonlyMap<StreamName, number>): string | undefined {
  const last = lastCommitByStream.get(stream) ?? null;
  return predecessor === last ? undefined : `the chain is broken in TO: the predecessor is commit ${predecessor}, but should be ${last}`;
}

function describeCommit({ commit, stream, firstVersion }: RecordedCommit): string {
  return `commit ${commit} (${stream}, version ${firstVersion})`;
}
