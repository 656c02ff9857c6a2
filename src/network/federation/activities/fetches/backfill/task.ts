import { findActorById } from '../../../stores/actors/queries.ts';
import type { FederatingServices } from '../../../server/services.ts';
import { enqueueTasks, type Task } from '../../../delivery/tasks/task.ts';
import type { Step } from './plan.ts';
import { readOutbox, refreshAccount, syncPins } from './profile.ts';
import { loadRound, saveRound, type RoundKey, type Subject } from './queries.ts';
import { Round } from './round.ts';
import { fetchThreadPost, listReplies, recheckThread } from './thread.ts';
import { loadThrottles } from './throttles.ts';

// A backfill is a row with a list of steps. A task takes steps for a few seconds, saves the rest and queues the next round, so any gateway can
// continue it, and backfills from one server take turns. A round that fails is repeated, which every step tolerates.

const roundMs = 3_000;

export const backfillTask: Task<RoundKey & { readonly host: string }> = {
  name: 'backfill',
  async run(services, key) {
    const { database } = services;
    const stored = await loadRound(database, key);
    if (stored === undefined) return;
    const { plan } = stored;
    const [round, requestsBefore] = [new Round(services, plan, await loadThrottles(database)), plan.requests];
    const waitMs = await takeSteps(round, stored);
    if (round.wasThrottled) plan.throttles = (plan.throttles ?? 0) + 1;
    const isSaved = await saveRound(database, key, plan, { found: round.found, requests: plan.requests - requestsBefore, waitMs });
    if (isSaved && plan.steps.length > 0) await enqueueRound(services, { id: key.id, round: key.round + 1 }, key.host, waitMs);
  },
};

/** Backfills have a lane of their own, so that a delivered reply from the same server does not wait for them. */
export function enqueueRound(services: FederatingServices, key: RoundKey, host: string, delayMs = 0): Promise<void> {
  return enqueueTasks(services, backfillTask, [
    { input: { ...key, host }, host: `backfills from ${host}`, ...(delayMs > 0 && { delayMs }) },
  ]);
}

/** Puts off the steps whose server limits its rate. If nothing else is left, it returns the time until the first of them can be taken. */
async function takeSteps(round: Round, subject: Subject): Promise<number> {
  const [{ steps }, { clock }] = [round.plan, round.services];
  const [endsAt, waiting] = [clock.monotonicMs() + roundMs, new Array<Step>()];
  const hasNext = () => steps.length > 0 && (waiting.length === 0 || steps[0]!.type !== 'recheck');
  let waitMs = Infinity;
  while (hasNext() && clock.monotonicMs() < endsAt) {
    const step = steps.shift()!;
    await takeStep(round, subject, step).catch((error: unknown) => {
      if (!round.waitsFor(error)) throw error;
      waiting.push(step);
      waitMs = Math.min(waitMs, error.retryAfterMs);
    });
  }
  const mustWait = waiting.length > 0 && !hasNext();
  // The recheck stays last.
  steps.splice(steps.at(-1)?.type === 'recheck' ? -1 : steps.length, 0, ...waiting);
  return mustWait ? waitMs : 0;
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
