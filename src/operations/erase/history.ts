import { LogUnavailable } from '../../events/event-log.ts';
import { erasureStreams, type ErasureCompleted, type ErasureFailed, type ErasureStarted } from '../../network/instance/erasure/events.ts';
import { readErasureState } from '../../network/instance/erasure/state.ts';
import { printableReason } from '../../network/instance/health/describe.ts';
import { appendSystemEvent } from '../../network/model/settings/system-stream.ts';
import type { Node } from '../../node/node.ts';
import type { OperationContext } from '../runtime/context.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import { explainFailure } from './explain-failure.ts';
import type { ErasureScope } from './plan.ts';
import { systemStreamsOf } from '../runtime/system-streams.ts';

/** Records the start of `work`, and its failure, for `status` and for the schedule on every node. */
export async function recordAttempt<T>(node: Node, deletedBy: number, { signal }: OperationContext, work: () => Promise<T>): Promise<T> {
  const attempt = ((await readErasureState(node.log)).unfinished?.attempt ?? 0) + 1;
  await record(node, { type: 'ErasureStarted', attempt, deletedBy });
  try {
    return await work();
  } catch (cause) {
    node.logger.warn({ error: String(cause) }, 'erasure failed');
    const error = await explainFailure(node, cause);
    // If this fails too, `status` reports the run as interrupted.
    if (!signal.aborted) await record(node, { type: 'ErasureFailed', attempt, deletedBy, reason: reasonOf(error) }).catch(() => undefined);
    throw error;
  }
}

export async function recordCompletion(node: Node, { cutoff, deletedBy }: ErasureScope, holds: number): Promise<void> {
  await record(node, { type: 'ErasureCompleted', cutoff, deletedBy, holds });
}

async function record(node: Node, event: ErasureStarted | ErasureFailed | ErasureCompleted): Promise<void> {
  const stream = erasureStreams[event.type];
  if (!(await appendSystemEvent(systemStreamsOf(node), stream, await node.log.head(stream), event)))
    throw new OperationFailed('ERASURE_BLOCKED', 'another node is running an erasure: wait for it to finish');
}

/** The reason stays in the log forever, and errors from PostgreSQL or an extension can quote a user's text. */
function reasonOf(error: unknown): string {
  const isOwnText = error instanceof LogUnavailable || (error instanceof OperationFailed && error.code.startsWith('ERASURE_'));
  if (isOwnText) return printableReason(error.message);
  const { code = 'INTERNAL' } = error as { code?: string };
  return `error ${code}. The server's log has the details`;
}
