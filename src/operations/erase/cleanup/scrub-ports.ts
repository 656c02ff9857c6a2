import type { Node } from '../../../node/node.ts';
import { createPauser } from '../../../platform/throttle.ts';
import { withoutTimeouts } from '../../../projections/postgres/database.ts';
import { ScrubBlocked, type ScrubPorts } from '../../../projections/postgres/scrub/waiting.ts';
import type { OperationContext } from '../../runtime/context.ts';
import { OperationFailed } from '../../runtime/operation-failed.ts';
import { requireReadSide } from '../../runtime/operation.ts';

/** Runs maintenance on the node's database, and reports a blocker as a failure of the operation. */
export async function withScrubPorts<T>(node: Node, { signal }: OperationContext, work: (ports: ScrubPorts) => Promise<T>): Promise<T> {
  const { clock, throttle } = node;
  try {
    return await work({
      database: withoutTimeouts(requireReadSide(node).database),
      clock,
      signal,
      pauseIfDue: createPauser(throttle, clock),
    });
  } catch (cause) {
    throw cause instanceof ScrubBlocked ? new OperationFailed(cause.code, cause.message, { cause }) : cause;
  }
}
