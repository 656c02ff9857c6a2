import type { Handle } from '../../platform/handle.ts';
import { hasCode } from '../../gateway/errors.ts';
import type { CommandLine } from '../../network/identity/roles/caller.ts';
import {
  createAccount,
  deleteAnyAccount,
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
import type { UserId } from '../../events/ids.ts';
import { requireAccount, type AcceptedHandles } from './find-account.ts';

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
  async (node, input, context) => {
    const result = await createAccount(asOperator(node, context), input).catch(rethrowAsInvalidName);
    if (!result.ok) throw toOperationError(result);
    return { handle: input.handle, id: result.userId };
  },
);

export const passwordOperation = defineOperation(
  'password',
  { handle: handleArg, password: textArg, endOtherWays: optional(booleanArg) },
  (node, { handle, password, endOtherWays: revokeOtherMethods = false }, context) =>
    changeAccount(asOperator(node, context), handle, 'current', (caller, userId) =>
      setAccountPassword(caller, { userId, password, revokeOtherMethods }),
    ),
);

export const exemptOperation = defineOperation('exempt-user', { handle: accountArg, remove: booleanArg }, async (node, input, context) => {
  const user = await changeAccount(asOperator(node, context), input.handle, 'current or former', (caller, userId) =>
    setRateLimitExemption(caller, userId, !input.remove),
  );
  return { ...user, exempt: !input.remove };
});

export const suspendOperation = defineAccountOperation('suspend-user', 'current', suspendAccount, 'is already suspended');

export const restoreOperation = defineAccountOperation('restore-user', 'current or former', restoreAccount, 'is not suspended');

export const deleteUserOperation = defineAccountOperation('delete-user', 'current', deleteAnyAccount, 'is already deleted');

type AccountUseCase = (caller: CommandLine, userId: UserId) => Promise<AccountResult>;

function defineAccountOperation(name: OperationName, accepted: AcceptedHandles, useCase: AccountUseCase, unchangedMessage: string) {
  return defineOperation(name, { handle: accountArg }, (node, { handle }, context) =>
    changeAccount(asOperator(node, context), handle, accepted, useCase, unchangedMessage),
  );
}

/** If `unchangedMessage` is set, the operation fails with it when there was nothing to change. */
async function changeAccount(
  caller: CommandLine,
  typed: Handle,
  accepted: AcceptedHandles,
  useCase: AccountUseCase,
  unchangedMessage?: string,
) {
  const { id, handle } = await requireAccount(caller, typed, accepted);
  const result = await useCase(caller, id);
  if (!result.ok) throw toOperationError(result);
  if (!result.changed && unchangedMessage !== undefined) throw new OperationFailed('UNCHANGED', `${handle} ${unchangedMessage}`);
  return { handle, id };
}

function rethrowAsInvalidName(error: Error): never {
  throw hasCode(error, 'BAD_USER_INPUT') ? new OperationFailed('NAME_INVALID', error.message) : error;
}
