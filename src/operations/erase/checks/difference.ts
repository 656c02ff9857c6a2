import type { RecordedCommit } from '../../../events/event-log.ts';
import { OperationFailed } from '../../runtime/operation-failed.ts';

/** The same commit in the log and in its redacted copy. */
export type CommitPair = readonly [original: RecordedCommit, copy: RecordedCommit];

type Batches = AsyncIterable<readonly RecordedCommit[]>;

/** Identifies a commit without any of its content, because errors are logged and stored. */
export function nameCommit({ commit, events }: RecordedCommit): string {
  return `commit ${commit} (${[...new Set(events.map(({ type }) => type))].join(', ')})`;
}

/** `what` names the live data that would be lost. */
export function unsafe(commitName: string, what: string): OperationFailed {
  return new OperationFailed(
    'ERASURE_UNSAFE',
    `redacting ${commitName} would change ${what}. Nothing was erased. This is a bug in Starling; please report it with this message`,
  );
}

/** Pairs the commits up to the cutoff. The two sources may divide them into different batches. */
export async function* pairCommits(original: Batches, copy: Batches, cutoff: number): AsyncGenerator<readonly CommitPair[]> {
  const batches = copy[Symbol.asyncIterator]();
  let unpaired: readonly RecordedCommit[] = [];
  try {
    for await (const batch of original) {
      const commits = batch.filter(({ commit }) => commit <= cutoff);
      while (unpaired.length < commits.length) {
        const next = await batches.next();
        if (next.done) throw unsafe(nameCommit(commits[unpaired.length]!), 'the length of the log');
        unpaired = unpaired.concat(next.value);
      }
      if (commits.length > 0) yield commits.map((commit, index) => [commit, unpaired[index]!]);
      if (commits.length < batch.length) return;
      unpaired = unpaired.slice(commits.length);
    }
  } finally {
    await batches.return?.();
  }
}
