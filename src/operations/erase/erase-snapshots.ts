import type { Node } from '../../node/node.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';

/**
 * Deletes the actor snapshots of all nodes, which contain hashes of command ids and of text such as muted words. Call it once the former
 * edition of the log has been removed, because later snapshots are built from whatever the log returns. It is safe to repeat.
 * @throws {OperationFailed}
 */
export async function eraseSnapshots(node: Pick<Node, 'openSnapshots'>, signal: AbortSignal): Promise<void> {
  signal.throwIfAborted();
  try {
    await (await node.openSnapshots()).erase();
  } catch (cause) {
    const message = `the actor snapshots could not be deleted, so "starling erase" must be run again: ${(cause as Error).message}`;
    throw new OperationFailed('ERASURE_INCOMPLETE', message, { cause });
  }
}
