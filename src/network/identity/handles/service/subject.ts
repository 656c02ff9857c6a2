import type { UserId } from '../../../../events/ids.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import { readUserId } from '../../../model/lookups.ts';
import { authorizeOperator, catchUp, isCommandLine, type Caller } from '../../roles/caller.ts';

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
  authorizeOperator(caller);
  await catchUp(caller);
  return readUserId(user, caller.services);
}
