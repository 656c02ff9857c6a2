import { isDeepStrictEqual } from 'node:util';
import { streamOwner, type UserId } from '../../../events/ids.ts';
import { siteStream } from '../../../network/instance/about/events.ts';
import { BitSet } from '../../../platform/collections/bit-set.ts';
import { readCommits } from '../../log-copy/read-commits.ts';
import { compareAccount } from './compare-account.ts';
import { compareCommit } from './compare-commit.ts';
import { compareEvidence } from './compare-evidence.ts';
import type { Comparison } from './comparison.ts';
import { nameCommit, pairCommits, unsafe } from './difference.ts';

// Comparing the read models cannot detect the loss of data that is read from the log itself. These checks cover that data. They use neither
// the redaction rules nor the plan, so a mistake in those stops the run. If you add a reader of personal fields in the log, add a check.

/** Overlaps the round trips to a remote log. */
const concurrentAccounts = 8;

/** @throws {OperationFailed} `ERASURE_UNSAFE` if the copy lacks anything that is still in use. */
export async function compareLiveData(comparison: Comparison): Promise<void> {
  await compareCommits(comparison);
  await compareEvidence(comparison);
  await compareDescription(comparison);
}

/** The site's current description is read from the last commit of its stream. */
async function compareDescription({ original, copy, cutoff }: Comparison): Promise<void> {
  const head = await original.head(siteStream);
  if (head === 'no-stream' || head.position.commit > cutoff) return;
  const [before, after] = [await original.commitAt(head.position), await copy.commitAt(head.position)];
  if (!isDeepStrictEqual(before?.events, after?.events)) throw unsafe(nameCommit(before!), "the site's current description");
}

async function compareCommits(comparison: Comparison): Promise<void> {
  const { original, copy, cutoff, operation, pauseIfDue } = comparison;
  // Reading past the end of an incomplete copy would wait forever.
  const copied = Math.min(cutoff, (await copy.tail())?.position.commit ?? 0);
  const batches = pairCommits(
    readCommits(original, 'start', cutoff, operation.signal),
    readCommits(copy, 'start', copied, operation.signal),
    cutoff,
  );
  // The commits whose account has been compared. Each inherits the mark from its predecessor, so no set of accounts is needed.
  const compared = new BitSet();
  for await (const pairs of batches) {
    const users: UserId[] = [];
    for (const pair of pairs) {
      const { commit, predecessor, stream } = pair[0];
      const isChanged = compareCommit(pair);
      const wasCompared = predecessor !== null && compared.has(predecessor);
      if (isChanged || wasCompared) compared.add(commit);
      const user = isChanged && !wasCompared && streamOwner(stream);
      if (user) users.push(user);
    }
    while (users.length > 0) await compareAccounts(comparison, users.splice(0, concurrentAccounts));
    operation.report({ phase: 'checking the copy', done: pairs.at(-1)![0].commit, total: cutoff, unit: 'commits' });
    await pauseIfDue();
  }
}

/** Waits for all reads, because the caller closes the copy after a failure. */
async function compareAccounts(comparison: Comparison, users: readonly UserId[]): Promise<void> {
  const results = await Promise.allSettled(users.map((user) => compareAccount(comparison, user)));
  for (const result of results) if (result.status === 'rejected') throw result.reason;
}
