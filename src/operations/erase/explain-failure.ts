import { LogUnavailable } from '../../events/event-log.ts';
import type { Node } from '../../node/node.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';

/** From the operating system and from PostgreSQL. */
const diskFullCodes = new Set<unknown>(['ENOSPC', 'EDQUOT', '53100']);

/**
 * Replaces the error of an outage with one that says what to do, and that `status` may show because it cannot quote a user's text. Returns
 * other errors unchanged.
 */
export async function explainFailure(node: Node, cause: unknown): Promise<unknown> {
  const reason = await findOutage(node, cause);
  return reason === undefined ? cause : new OperationFailed('ERASURE_INCOMPLETE', reason, { cause });
}

async function findOutage({ log, embeddedLog }: Node, error: unknown): Promise<string | undefined> {
  // The embedded log deletes its draft when space runs short, and a reader of the draft only learns that it was closed.
  if (error instanceof LogUnavailable) return embeddedLog && log.editions?.obstacle().catch(() => undefined);
  const { code, cause } = error as { code?: string; cause?: { code?: string } };
  if (diskFullCodes.has(code) || diskFullCodes.has(cause?.code))
    return 'the disk of PostgreSQL, the data directory or TMPDIR filled up during the erasure: free some space, and run "starling erase" again';
  if (code === 'DATABASE_UNAVAILABLE')
    return 'PostgreSQL became unavailable during the erasure: check that it is running and has disk space, and run "starling erase" again';
  return undefined;
}
