import type { Node } from '../../node/node.ts';
import type { OperationContext } from '../runtime/context.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import { waitUntilReadable } from '../runtime/wait.ts';
import { assertNoObstacle } from './preconditions.ts';
import { redactLog } from './redact-log.ts';
import { chooseScope, planFor } from './scope.ts';
import { summarize, type ErasureSummary } from './summary.ts';
import { readErasureState } from '../../network/instance/erasure/state.ts';

export interface ErasurePreview extends ErasureSummary {
  /** Why a real run could not start now, or null. */
  readonly obstacle: string | null;
  /** If so, files can still hold content that is gone from the log, and is therefore not counted. */
  readonly hasUnfinishedRun: boolean;
}

/** A dry run. It changes nothing, and takes no lock. */
export async function previewErasure(node: Node, graceMs: number, operation: OperationContext): Promise<ErasurePreview> {
  const scope = await chooseScope(node, graceMs);
  await waitUntilReadable(node, operation);
  const plan = await planFor(node, scope, operation);
  const events = await redactLog({ node, plan, scope, operation }, 'counting');
  return {
    ...(await summarize(node, plan, scope, events)),
    obstacle: await findObstacle(node),
    hasUnfinishedRun: (await readErasureState(node.log)).unfinished !== undefined,
  };
}

async function findObstacle(node: Node): Promise<string | null> {
  try {
    await assertNoObstacle(node);
    return null;
  } catch (error) {
    if (error instanceof OperationFailed) return error.message;
    throw error;
  }
}
