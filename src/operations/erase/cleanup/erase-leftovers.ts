import { applyRetention } from '../../../network/retention.ts';
import { stateTables } from '../../../network/state-tables.ts';
import type { Node } from '../../../node/node.ts';
import type { OperationContext } from '../../runtime/context.ts';
import type { ErasurePlan, ErasureScope } from '../plan.ts';
import { eraseFormerAltText } from './alt-text.ts';
import { eraseImages } from './images.ts';
import { withScrubPorts } from './scrub-ports.ts';
import { dropStaleSchemas } from './stale-schemas.ts';
import { removeStrayFiles } from './stray-files.ts';

/**
 * Deletes the copies of erased content outside the log, the snapshots and the live read models. It is safe to repeat. The caller must hold
 * the replay lock, and the redacted log must be the current one. `remains` explains what this node could not delete.
 * @throws {OperationFailed}
 */
export function eraseLeftovers(
  node: Node,
  plan: Pick<ErasurePlan, 'hasImage'>,
  scope: ErasureScope,
  operation: OperationContext,
): Promise<{ images: number; remains: string[] }> {
  return withScrubPorts(node, operation, async (ports) => {
    const { database } = ports;
    operation.report({ phase: 'deleting rows and images', done: 0, total: 0, unit: 'images' });
    const schemas = await dropStaleSchemas(node, ports);
    await applyRetention({ ...node, database });
    for (const { onErasure } of stateTables) {
      operation.signal.throwIfAborted();
      if (onErasure !== 'rewrite' && 'rewriteAfter' in onErasure) await onErasure.rewriteAfter(database);
    }
    const { images, remains } = await eraseImages(node, ports, plan, scope);
    await eraseFormerAltText(node.log, ports);
    return { images, remains: [...schemas, ...remains, ...(await removeStrayFiles(node.directory))] };
  });
}
