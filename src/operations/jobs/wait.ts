import type { Position } from '../../events/position.ts';
import { networkProjection } from '../../network/tables.ts';
import type { Node } from '../../node/node.ts';
import { readProjectionStatus } from '../../projections/runner/statuses.ts';
import { readSideOf } from './job.ts';
import { JobFailed } from './job-failed.ts';
import type { JobContext } from './context.ts';

/** How long the wait is silent, and after how many such times without a node that applies events it is given up. */
const silentMs = 1_000;
const unheldTimesMax = 10;

/** Waits until users, posts and reports can be read as of `position`, by default the end of the log, whichever node applies the events. */
export async function waitUntilReadable(node: Node, { signal, report }: JobContext, position?: Position): Promise<void> {
  const { database, caughtUp } = readSideOf(node);
  const until = position ?? (await node.log.tail())?.position;
  if (until === undefined) return;
  let unheld = 0;
  while (!(await caughtUp.waitFor(['network'], until, silentMs))) {
    signal.throwIfAborted();
    const status = await readProjectionStatus(database, node.log, networkProjection);
    if (status.stoppedBy !== null) throw new JobFailed('PROJECTION_STOPPED', `the read model "network" has stopped: ${status.stoppedBy}`);
    unheld = status.heldBy === null ? unheld + 1 : 0;
    if (unheld === unheldTimesMax)
      throw new JobFailed('PROJECTION_MISSING', 'no node applies events to the read models: start one with the role projections');
    report({ phase: 'read models', done: status.position?.commit ?? 0, total: until.commit, unit: 'commits' });
  }
}

/** Waits until the read models have all events that are in the log now. Returns at once on a node without projections. */
export async function waitUntilProjected(node: Node, context: JobContext): Promise<void> {
  const tail = await node.log.tail();
  const { running = [], caughtUp } = node.readSide ?? {};
  if (tail === undefined || running.length === 0) return;
  const total = tail.position.commit;
  for (;;) {
    const statuses = await Promise.all(running.map((projection) => projection.status()));
    const stopped = statuses.find((status) => status.stoppedBy !== null);
    if (stopped) throw new JobFailed('PROJECTION_STOPPED', `the read model "${stopped.name}" has stopped: ${stopped.stoppedBy}`);
    const done = Math.min(...statuses.map((status) => status.position?.commit ?? 0));
    context.report({ phase: 'read models', done, total, unit: 'commits' });
    if (done >= total) return;
    context.signal.throwIfAborted();
    await caughtUp?.waitFor(
      statuses.map((status) => status.name),
      tail.position,
      500,
    );
  }
}
