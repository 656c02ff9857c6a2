import type { Handle } from '../../platform/handle.ts';
import { hasCode } from '../../gateway/errors.ts';
import type { CommandLine } from '../../network/identity/roles/caller.ts';
import {
  createAccount,
  deleteAnyAccount,
  explainMissingAccount,
  listAccounts,
  restoreAccount,
  setAccountPassword,
  setRateLimitExemption,
  suspendAccount,
  type AccountResult,
} from '../../network/moderation/administration/service/accounts.ts';
import { asOperator, toOperationError } from './as-operator.ts';
import { handleArg, integerArg, booleanArg, textArg, defineOperation, optional, accountArg } from '../runtime/operation.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import type { OperationName } from '../control/protocol.ts';
import { hint } from '../../text/spelling-hint.ts';

export const defaultPageSize = 100;
export const pageSizeMax = 10_000;

export const listUsersOperation = defineOperation(
  'list-users',
  {
    prefix: optional(textArg),
    suspended: booleanArg,
    newest: booleanArg,
    after: optional(handleArg),
    count: integerArg(defaultPageSize, 1, pageSizeMax),
  },
  (node, { prefix = '', suspended, newest, after = null, count }, context) =>
    listAccounts(asOperator(node, context), { prefix, onlySuspended: suspended, newest, after, count }),
);

export const createUserOperation = defineOperation(
  'create-user',
  { handle: handleArg, name: optional(textArg), password: textArg },
  (node, input, context) =>
    changeAccount(asOperator(node, context), input.handle, (caller) => createAccount(caller, input).catch(rethrowAsInvalidName)),
);

export const passwordOperation = defineOperation(
  'password',
  { handle: handleArg, password: textArg, endOtherWays: optional(booleanArg) },
  (node, { handle, password, endOtherWays: revokeOtherMethods = false }, context) =>
    changeAccount(asOperator(node, context), handle, (caller) => setAccountPassword(caller, { handle, password, revokeOtherMethods })),
);

export const exemptOperation = defineOperation('exempt-user', { handle: accountArg, remove: booleanArg }, async (node, input, context) => {
  const user = await changeAccount(asOperator(node, context), input.handle, (caller, handle) =>
    setRateLimitExemption(caller, handle, !input.remove),
  );
  return { ...user, exempt: !input.remove };
});

export const suspendOperation = defineAccountOperation('suspend-user', suspendAccount, 'is already suspended');

export const restoreOperation = defineAccountOperation('restore-user', restoreAccount, 'is not suspended');

export const deleteUserOperation = defineAccountOperation('delete-user', deleteAnyAccount, 'is already deleted');

type AccountUseCase = (caller: CommandLine, handle: Handle) => Promise<AccountResult>;

function defineAccountOperation(name: OperationName, useCase: AccountUseCase, unchangedMessage: string) {
  return defineOperation(name, { handle: accountArg }, (node, { handle }, context) =>
    changeAccount(asOperator(node, context), handle, useCase, unchangedMessage),
  );
}

/** If `unchangedMessage` is set, the operation fails with it when there was nothing to change. */
async function changeAccount(caller: CommandLine, handle: Handle, useCase: AccountUseCase, unchangedMessage?: string) {
  const result = await useCase(caller, handle);
  if (!result.ok) throw result.error.code === 'user-not-found' ? await missingAccountError(caller, handle) : toOperationError(result);
  if (!result.changed && unchangedMessage !== undefined) throw new OperationFailed('UNCHANGED', `${handle} ${unchangedMessage}`);
  return { handle, id: result.userId };
}

async function missingAccountError(caller: CommandLine, handle: Handle): Promise<OperationFailed> {
  const explanation = await explainMissingAccount(caller, handle);
  if (explanation === 'deleted') return new OperationFailed('USER_DELETED', `the account ${handle} has been permanently deleted`);
  return new OperationFailed('USER_NOT_FOUND', `there is no user "${handle}"${hint(handle, explanation)}`);
}

function rethrowAsInvalidName(error: Error): never {
  throw hasCode(error, 'BAD_USER_INPUT') ? new OperationFailed('NAME_INVALID', error.message) : error;
}
