import type { Command } from '../../../../actors/decider.ts';
import { isStreamDamaged } from '../../../../actors/messages.ts';
import type { CommandId, UserId } from '../../../../events/ids.ts';
import { toCommandResult } from '../../../../gateway/send-command.ts';
import type { NetworkServices } from '../../../model/context.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';
import type { RevertResult, SubjectKind } from '../events.ts';
import { planStep, type Outcome } from './plan.ts';
import { findNextBatch, findRevert, findUnfinishedReverts, readHistories, type Batch, type Revert, type RevertKey } from './queries.ts';
import { prepareSteps, type Prepared } from './steps.ts';
import { readmit } from './readmit.ts';

// A revert begins with its request in the channel's stream, and then handles the subjects that the manager has changed, in batches:
//
//   1. Plan a step for each subject from its history, and send the commands.
//   2. Read the histories again, which now show the outcomes.
//   3. Record the totals and the last subject in the channel's stream.
//
// All progress is in the log, so any gateway can continue after a crash, and several can work at once. A repeated batch finds its earlier steps
// in the histories, and the command ids are derived from the revert, so nothing is done or counted twice.

/** Handles one batch of each unfinished revert. Returns whether there is more to do. */
export async function advanceReverts(services: NetworkServices): Promise<boolean> {
  const failures: unknown[] = [];
  let hasMore = false;
  for (const key of await findUnfinishedReverts(services.database))
    if (await advanceRevert(services, key).catch((cause: unknown) => void failures.push(cause))) hasMore = true;
  // One channel's failure must not slow the others down.
  if (!hasMore && failures.length > 0) throw failures[0];
  return hasMore;
}

/**
 * Handles one batch. Returns whether there is more to do.
 * @throws if a command had no outcome. The batch then starts again in the next round.
 */
export async function advanceRevert(services: NetworkServices, { channelId, place }: RevertKey): Promise<boolean> {
  await waitForLogTail(services);
  const revert = await findRevert(services.database, channelId, place);
  if (revert === undefined || revert.isFinished || revert.isPaused) return false;
  const batch = await findNextBatch(services.database, revert);
  const progress = batch && {
    cursor: { kind: batch.kind, targetId: batch.targetIds.at(-1)! },
    results: addOutcomes(revert.results, batch.kind, await revertBatch(services, revert, batch)),
  };
  const { id: revertId, batches, results } = revert;
  const command = { type: 'AdvanceChannelRevert', revertId, batches: batches + 1, results, ...progress } as const;
  const { reply, commandId } = await services.commands.send(channelId, command);
  const { accepted } = toCommandResult(reply, commandId);
  await waitForLogTail(services);
  return accepted && batch !== undefined;
}

async function revertBatch(services: NetworkServices, revert: Revert, batch: Batch): Promise<Outcome[]> {
  async function plan() {
    const histories = await readHistories(services.database, revert.channelId, batch);
    return batch.targetIds.map((id) => planStep(id, histories.get(id) ?? [], revert));
  }
  // Steps that end a pin or a promotion come first, because they make room for the others.
  const needsRoom = (value: string | null) => Number(value === 'ON' || value === 'MANAGER');
  const steps = (await plan())
    .filter((step) => typeof step !== 'string')
    .toSorted((a, b) => needsRoom(a.first.before) - needsRoom(b.first.before));
  const prepared = await prepareSteps(services, revert, batch.kind, steps);
  const byTarget = new Map<string, Prepared>(steps.map(({ targetId }, index) => [targetId, prepared[index]!]));
  const requests = [...byTarget].flatMap(([id, step]) =>
    typeof step === 'string' ? [] : { ...step, commandId: `${revert.id}-${batch.kind}-${id}` as CommandId },
  );
  await Promise.all([...Map.groupBy(requests, ({ to }) => to)].map(([to, own]) => sendSteps(services, to, own)));
  await waitForLogTail(services);
  if (batch.kind === 'ROLE') await readmit(services, revert.channelId, batch.targetIds);
  return (await plan()).map((left) => {
    const step = typeof left === 'string' ? left : byTarget.get(left.targetId);
    return typeof step === 'string' ? step : 'UNAVAILABLE';
  });
}

/** One author's damaged stream must not keep the revert from finishing. */
async function sendSteps({ commands }: NetworkServices, to: UserId, steps: readonly { command: Command; commandId: CommandId }[]) {
  const [first, ...others] = steps.map(({ command, commandId }) => ({ command, commandId, clientChose: false }));
  const replies = await commands.sendAll(to, [first!, ...others]);
  const undecided = replies.find((reply) => reply.outcome !== 'accepted' && reply.outcome !== 'rejected' && !isStreamDamaged(reply));
  if (undecided) throw new Error(`the outcome of ${first!.command.type} is "${undecided.outcome}"`);
}

function addOutcomes(results: readonly RevertResult[], kind: SubjectKind, outcomes: readonly Outcome[]): RevertResult[] {
  const totals = results.map((result) => ({ ...result }));
  for (const outcome of outcomes.filter((each) => each !== 'UNCHANGED')) {
    const total = totals.find((each) => each.kind === kind && each.outcome === outcome);
    if (total) total.count += 1;
    else totals.push({ kind, outcome, count: 1 });
  }
  return totals;
}
