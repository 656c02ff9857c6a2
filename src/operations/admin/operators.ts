import { appointments } from '../../network/identity/roles/appointments.ts';
import { appointOperator, removeOperator } from '../../network/identity/setup/operators.ts';
import { findAccount } from '../../network/moderation/decisions/accounts.ts';
import { booleanArg, defineOperation, handleArg, requireReadSide } from '../runtime/operation.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import { waitUntilReadable } from '../runtime/wait.ts';
import { asOperator } from './as-operator.ts';
import { findTypedAccount, noSuchUser } from './find-account.ts';
import { findExternalIds } from '../../network/identity/external-users/queries.ts';

export const listOperatorsOperation = defineOperation('list-operators', {}, async (node, _, context) => {
  const { value: operatorIds } = await appointments.read(node.log);
  await waitUntilReadable(node, context);
  const accounts = await Promise.all(operatorIds.map((id) => findAccount(requireReadSide(node).database, id)));
  return { operators: accounts.flatMap((account) => (account && !account.deleted ? account.handle : [])).toSorted() };
});

export const setOperatorOperation = defineOperation(
  'set-operator',
  { handle: handleArg, remove: booleanArg },
  async (node, { handle: typed, remove }, context) => {
    const caller = asOperator(node, context);
    const account = await findTypedAccount(caller, typed, remove ? 'current or former' : 'current');
    if (account === undefined || account.deleted) throw noSuchUser(typed);
    const { handle } = account;
    if (account.suspended && !remove)
      throw new OperationFailed('ACCOUNT_SUSPENDED', `${handle} is suspended: run "starling user restore ${handle}" first`);
    if (remove && !(await appointments.read(node.log)).value.includes(account.id))
      throw new OperationFailed(
        'UNCHANGED',
        `${handle} has no stored operator role: if --operators lists them, change that setting and restart`,
      );

    await (remove ? removeOperator(caller, account.id) : appointOperator(caller.services.systemStreams, account.id));
    await caller.waitForLogTail();
    const [externalId = null] = await findExternalIds(caller.services.database, [account.id]);
    return { handle, id: account.id, operator: !remove, ...(externalId !== null && { externalId }) };
  },
);
