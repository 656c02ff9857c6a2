import { isDeepStrictEqual } from 'node:util';
import { positionParameter, unpackCommitNumber, type Position } from '../../../events/position.ts';
import { live } from '../../../network/model/sql/live-schema.ts';
import { listNeededEvidence, type NeededEvidence } from '../../../network/moderation/evidence/needed.ts';
import { findCheckpoint } from '../../../projections/runner/checkpoints.ts';
import { OperationFailed } from '../../runtime/operation-failed.ts';
import type { Comparison } from './comparison.ts';
import { nameCommit, unsafe } from './difference.ts';

/** Checks that moderators see the same evidence in both logs. The cases come from the read models, independently of the plan's holds. */
export async function compareEvidence(comparison: Comparison): Promise<void> {
  const { original, cutoff, now, database, operation, pauseIfDue } = comparison;
  if (unpackCommitNumber((await findCheckpoint(database, live))?.place ?? '0') < cutoff)
    throw new OperationFailed(
      'ERASURE_UNSAFE',
      'the read models are behind the log, so nothing was erased. Try again once they have caught up',
    );
  const end = positionParameter({ logId: original.id, commit: cutoff + 1, index: 0 });
  for await (const evidence of listNeededEvidence(database, end, now)) {
    operation.signal.throwIfAborted();
    await compareCase(comparison, evidence);
    await pauseIfDue();
  }
}

async function compareCase({ original, copy, cutoff, database }: Comparison, { description, read }: NeededEvidence): Promise<void> {
  const changed = new Set<string>();

  /** Reads the log as it will be after the switch. */
  async function commitAt(position: Position) {
    const before = await original.commitAt(position);
    if (before === undefined || position.commit > cutoff) return before;
    const after = await copy.commitAt(position);
    if (!isDeepStrictEqual(before.events, after?.events)) changed.add(nameCommit(before));
    return after;
  }

  // Both reads must see the same rows.
  const isSame = await database.transaction({ isolation: 'repeatable read', readOnly: true }, async (snapshot) => {
    const redacted = await read({ database: snapshot, evidenceLog: { id: original.id, commitAt } });
    return changed.size === 0 || isDeepStrictEqual(redacted, await read({ database: snapshot, evidenceLog: original }));
  });
  if (!isSame) throw unsafe([...changed].join(' and '), `the evidence for ${description}`);
}
