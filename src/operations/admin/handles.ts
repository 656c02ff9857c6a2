import { readName } from '../../network/identity/handles/queries.ts';
import { changeHandle } from '../../network/identity/handles/service/change.ts';
import { forgetHandle } from '../../network/identity/handles/service/forget.ts';
import { booleanArg, defineOperation, handleArg } from '../runtime/operation.ts';
import { asOperator, toOperationError } from './as-operator.ts';
import { requireAccount } from './find-account.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';

/** `former` is null if the account had the handle already. `displaced` is the account that had it until now, with its generated handle. */
export const renameOperation = defineOperation(
  'rename-user',
  { handle: handleArg, newHandle: handleArg, takeOver: booleanArg },
  async (node, { handle, newHandle, takeOver }, context) => {
    const caller = asOperator(node, context);
    const { id } = await requireAccount(caller, handle, 'current or former');
    const { owner } = await readName(caller.services, newHandle);
    const other = owner && owner.id !== id ? owner : undefined;
    if (other && node.gatewayServices?.operators.handles.includes(newHandle))
      throw new OperationFailed(
        'HANDLE_RESERVED',
        `"${newHandle}" is listed in --operators, so its account would lose that role: run "starling operator add" for it, and remove the handle from the list first`,
      );
    const result = await changeHandle(caller, { user: id, handle: newHandle, takeOver });
    if (!result.ok)
      throw toOperationError(result, {
        'handle-taken': `another account has the handle "${newHandle}": add --take-over to give that account a generated handle`,
        'handle-reserved':
          other && !takeOver
            ? `"${newHandle}" is reserved for the account that had it last: add --take-over to use it anyway`
            : `someone has applied for an account with the handle "${newHandle}": decide on that request first`,
      });
    return { handle: newHandle, id, former: result.former ?? null, ...(result.displaced && { displaced: result.displaced }) };
  },
);

export const forgetHandleOperation = defineOperation(
  'forget-handle',
  { handle: handleArg, former: handleArg },
  async (node, { handle, former }, context) => {
    const caller = asOperator(node, context);
    const account = await requireAccount(caller, handle, 'current or former');
    const result = await forgetHandle(caller, { user: account.id, handle: former });
    if (!result.ok) throw toOperationError(result, { 'not-a-former-handle': `"${former}" is not a former handle of ${account.handle}` });
    return { handle: account.handle, id: account.id, forgotten: former };
  },
);
