import type { UserId } from '../../../../events/ids.ts';
import { isProduct, viewerOf } from '../../../../gateway/context.ts';
import { readUserId } from '../../../model/lookups.ts';
import { authorizeOperator, catchUp, isCommandLine, type Caller } from '../../roles/caller.ts';
import { readNamedAccount } from '../queries.ts';

export interface SubjectInput {
  /** An id or a handle. The default is the viewer. */
  readonly user?: string | null | undefined;
}

/**
 * Returns the account whose handles the caller wants to change. It may not exist.
 * @throws UNAUTHENTICATED, FORBIDDEN
 */
export async function findSubject(caller: Caller, { user }: SubjectInput): Promise<UserId | undefined> {
  if (user == null) return isCommandLine(caller) ? undefined : viewerOf(caller);
  // A server key cannot act for a suspended user, so it can name its own users instead.
  const isKey = !isCommandLine(caller) && isProduct(caller);
  if (!isKey) authorizeOperator(caller);
  await catchUp(caller);
  const userId = await readUserId(user, caller.services);
  return !isKey || (userId && (await readNamedAccount(caller.services.database, userId))?.hasExternalId) ? userId : undefined;
}
