import { dueAt, nextRunAt, readErasureState } from '../../network/instance/erasure/state.ts';
import type { Node } from '../../node/node.ts';
import { repeat } from '../../platform/repeat.ts';
import { ReplayRunning } from '../../projections/runner/checkpoints.ts';

export const checkIntervalMs = 60_000;

/** Runs on every gateway, because only gateways have the media store. The first to take the lock erases. Returns a function that stops it. */
export function startErasureScheduler(node: Node): () => Promise<void> {
  const failure = 'the scheduled erasure failed and will be retried: see "starling status"';
  return repeat(node, { intervalMs: checkIntervalMs, failure }, (signal) => eraseIfDue(node, signal));
}

export async function eraseIfDue(node: Node, signal: AbortSignal): Promise<void> {
  const [state, now] = [await readErasureState(node.log), node.clock.now()];
  node.metrics.erasureOverdue.set(Math.max(0, now - (dueAt(state, now) ?? now)) / 1000);
  if (now < (nextRunAt(state, now) ?? Infinity)) return;
  const { erase } = await import('./run.ts');
  await erase(node, { graceMs: state.schedule.graceMs, operation: { signal, report: () => undefined } }).catch((error: unknown) => {
    if (!(error instanceof ReplayRunning)) throw error;
  });
}
