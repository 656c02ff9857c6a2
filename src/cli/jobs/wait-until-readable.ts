import type { Position } from '../../events/position.ts';
import type { Node } from '../../node/node.ts';
import { readProjectionStatus } from '../../projections/runner/statuses.ts';
import { JobFailed } from '../control/protocol.ts';
import type { JobContext } from '../control/server.ts';
import { readSideOf } from './read-side-of.ts';
import { networkProjection } from '../../network/tables.ts';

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
