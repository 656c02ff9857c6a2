import type { Position } from '../../events/position.ts';
import { networkProjection } from '../../network/tables.ts';
import type { Node } from '../../node/node.ts';
import { withoutOptional } from '../../node/read-side.ts';
import { describeLoad, readProjectionStatus } from '../../projections/runner/statuses.ts';
import { requireReadSide } from './operation.ts';
import { OperationFailed } from './operation-failed.ts';
import type { OperationContext } from './context.ts';
import type { Projection } from '../../projections/projection.ts';

/** The wait fails after `unleasedPollsMax` consecutive polls in which no node holds the projection's lease. */
const pollMs = 1_000;
const unleasedPollsMax = 10;

/** Waits until a read model has reached `position` (by default the head of the log), on whichever node runs the projection. */
export async function waitUntilReadable(
  node: Node,
  { signal, report }: OperationContext,
  position?: Position,
  projection: Projection = networkProjection,
): Promise<void> {
  const { database, caughtUp, running } = requireReadSide(node);
  const until = position ?? (await node.log.tail())?.position;
  if (until === undefined) return;
  let unleasedPolls = 0;
  while (!(await caughtUp.waitFor([projection.name], until, pollMs))) {
    signal.throwIfAborted();
    const status = await (running.find(({ name }) => name === projection.name)?.status() ??
      readProjectionStatus(database, node.log, projection));
    if (status.stoppedBy !== null)
      throw new OperationFailed('PROJECTION_STOPPED', `the read model "${projection.name}" has stopped: ${status.stoppedBy}`);
    unleasedPolls = status.heldBy === null ? unleasedPolls + 1 : 0;
    if (unleasedPolls === unleasedPollsMax)
      throw new OperationFailed('PROJECTION_MISSING', 'no node is updating the read models: start one with the projections role');
    report(describeLoad([status]) ?? { phase: 'read models', done: status.position?.commit ?? 0, total: until.commit, unit: 'commits' });
  }
}

/** Waits until this node's required projections have caught up with the current head. Returns immediately if it runs none. */
export async function waitUntilProjected(node: Node, context: OperationContext): Promise<void> {
  const tail = await node.log.tail();
  const { running = [], caughtUp } = node.readSide ? withoutOptional(node.readSide) : {};
  if (tail === undefined || running.length === 0) return;
  const total = tail.position.commit;
  for (;;) {
    const statuses = await Promise.all(running.map((projection) => projection.status()));
    const stopped = statuses.find((status) => status.stoppedBy !== null);
    if (stopped) throw new OperationFailed('PROJECTION_STOPPED', `the read model "${stopped.name}" has stopped: ${stopped.stoppedBy}`);
    const done = Math.min(...statuses.map((status) => status.position?.commit ?? 0));
    context.report(describeLoad(statuses) ?? { phase: 'read models', done, total, unit: 'commits' });
    if (done >= total) return;
    context.signal.throwIfAborted();
    await caughtUp?.waitFor(
      statuses.map((status) => status.name),
      tail.position,
      500,
    );
  }
}
