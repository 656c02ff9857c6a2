import { findActorById } from '../../actors/queries.ts';
import type { FederatingServices } from '../../server/services.ts';
import { enqueueTasks, type Task } from '../../tasks/task.ts';
import type { Step } from './plan.ts';
import { readOutbox, refreshAccount, syncPins } from './profile.ts';
import { loadRound, saveRound, type RoundKey, type Subject } from './queries.ts';
import { Round } from './round.ts';
import { fetchThreadPost, listReplies, recheckThread } from './thread.ts';

// A backfill is a row with a list of steps. A task takes steps for a few seconds, saves the rest and queues the next round, so any gateway can
// continue it, and backfills from one server take turns. A round that fails is repeated, which every step tolerates.

const roundMs = 3_000;

export const backfillTask: Task<RoundKey & { readonly host: string }> = {
  name: 'backfill',
  async run(services, key) {
    const { database, clock } = services;
    const stored = await loadRound(database, key);
    if (stored === undefined) return;
    const { plan } = stored;
    const [round, endsAt, requestsBefore] = [new Round(services, plan), clock.monotonicMs() + roundMs, plan.requests];
    while (plan.steps.length > 0 && clock.monotonicMs() < endsAt) await takeStep(round, stored, plan.steps.shift()!);
    const isSaved = await saveRound(database, key, plan, round.found, plan.requests - requestsBefore);
    if (isSaved && plan.steps.length > 0) await enqueueRound(services, { id: key.id, round: key.round + 1 }, key.host);
  },
};

/** Backfills have a lane of their own, so that a delivered reply from the same server does not wait for them. */
export function enqueueRound(services: FederatingServices, key: RoundKey, host: string): Promise<void> {
  return enqueueTasks(services, backfillTask, [{ input: { ...key, host }, host: `backfills from ${host}` }]);
}

async function takeStep(round: Round, { subject, userId }: Subject, step: Step): Promise<void> {
  if (step.type === 'post') return fetchThreadPost(round, step);
  if (step.type === 'replies') return listReplies(round, step);
  if (step.type === 'recheck') return recheckThread(round, subject);
  const actor = await findActorById(round.services.database, userId);
  if (actor === undefined || actor.isSuspended) return;
  if (step.type === 'account') return refreshAccount(round, actor, step.withPosts);
  return step.type === 'pins' ? syncPins(round, actor) : readOutbox(round, actor, step);
}
