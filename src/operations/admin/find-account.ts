import type { CommandLine } from '../../network/identity/roles/caller.ts';
import { listSimilarHandles } from '../../network/moderation/administration/service/accounts.ts';
import { findAccountByHandle, type ModeratedAccount } from '../../network/moderation/decisions/accounts.ts';
import type { Handle } from '../../platform/handle.ts';
import { hint } from '../../text/spelling-hint.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';

/** A command that shuts someone out or grants access takes only the current handle, so that an outdated note cannot hit the wrong person. */
export type AcceptedHandles = 'current' | 'current or former';

/**
 * Returns the account that a handle leads to, which may be deleted.
 * @throws {OperationFailed} for a former handle that is not accepted.
 */
export async function findTypedAccount(
  caller: CommandLine,
  handle: Handle,
  accepted: AcceptedHandles,
): Promise<ModeratedAccount | undefined> {
  await caller.waitForLogTail();
  const account = await findAccountByHandle(caller.services, handle);
  if (accepted === 'current' && account && !account.deleted && account.handle !== handle)
    throw new OperationFailed(
      'HANDLE_CHANGED',
      `nothing was changed, because "${handle}" is a former handle of ${account.handle}: if you mean that account, run the command with "${account.handle}"`,
    );
  return account;
}

/** @throws {OperationFailed} unless the account exists and is not deleted. */
export async function requireAccount(caller: CommandLine, handle: Handle, accepted: AcceptedHandles): Promise<ModeratedAccount> {
  const account = await findTypedAccount(caller, handle, accepted);
  if (account?.deleted) throw new OperationFailed('USER_DELETED', `the account ${handle} has been permanently deleted`);
  if (account) return account;
  throw new OperationFailed('USER_NOT_FOUND', `there is no user "${handle}"${hint(handle, await listSimilarHandles(caller, handle))}`);
}

export function noSuchUser(handle: Handle): OperationFailed {
  return new OperationFailed('USER_NOT_FOUND', `there is no user "${handle}": run "starling user list" to see all users`);
}
