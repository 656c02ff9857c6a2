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
} from '../../network/moderation/administration/service/accounts.ts';
import type { AccountResult } from '../../network/moderation/administration/service/accounts.ts';
import { asOperator, jobFailureOf } from './as-operator.ts';
import { handleArg, integerArg, booleanArg, textArg, job, optional } from '../jobs/job.ts';
import { JobFailed } from '../jobs/job-failed.ts';
import type { JobName } from '../control/protocol.ts';
import { hint } from '../../text/spelling-hint.ts';

/** Default page size. */
export const countDefault = 100;
export const countMax = 10_000;

export const listUsersJob = job(
  'list-users',
  {
    prefix: optional(textArg),
    suspended: booleanArg,
    newest: booleanArg,
    after: optional(handleArg),
    count: integerArg(countDefault, 1, countMax),
  },
  (node, { prefix = '', suspended, newest, after = null, count }, context) =>
    listAccounts(asOperator(node, context), { prefix, onlySuspended: suspended, newest, after, count }),
);

export const createUserJob = job('create-user', { handle: handleArg, name: optional(textArg), password: textArg }, (node, input, context) =>
  changeAccount(asOperator(node, context), input.handle, (caller) => createAccount(caller, input).catch(asInvalidName)),
);

export const passwordJob = job(
  'password',
  { handle: handleArg, password: textArg, endOtherWays: optional(booleanArg) },
  (node, { handle, password, endOtherWays: revokeOtherMethods = false }, context) =>
    changeAccount(asOperator(node, context), handle, (caller) => setAccountPassword(caller, { handle, password, revokeOtherMethods })),
);

export const exemptJob = job('exempt-user', { handle: handleArg, remove: booleanArg }, async (node, input, context) => {
  const user = await changeAccount(asOperator(node, context), input.handle, (caller, handle) =>
    setRateLimitExemption(caller, handle, !input.remove),
  );
  return { ...user, exempt: !input.remove };
});

export const suspendJob = changeJob('suspend-user', suspendAccount, 'is already suspended');

export const restoreJob = changeJob('restore-user', restoreAccount, 'is not suspended');

export const deleteUserJob = changeJob('delete-user', deleteAnyAccount, 'is already deleted');

type AccountUseCase = (caller: CommandLine, handle: Handle) => Promise<AccountResult>;

function changeJob(name: JobName, useCase: AccountUseCase, unchanged: string) {
  return job(name, { handle: handleArg }, (node, { handle }, context) =>
    changeAccount(asOperator(node, context), handle, useCase, unchanged),
  );
}

/** With `unchanged`, the job fails with that message if there was nothing to do. */
async function changeAccount(caller: CommandLine, handle: Handle, useCase: AccountUseCase, unchanged?: string) {
  const result = await useCase(caller, handle);
  if (!result.ok) throw result.error.code === 'user-not-found' ? await missingAccount(caller, handle) : jobFailureOf(result);
  if (!result.changed && unchanged !== undefined) throw new JobFailed('UNCHANGED', `${handle} ${unchanged}`);
  return { handle, id: result.userId };
}

async function missingAccount(caller: CommandLine, handle: Handle): Promise<JobFailed> {
  const explanation = await explainMissingAccount(caller, handle);
  if (explanation === 'deleted') return new JobFailed('USER_DELETED', `the account ${handle} has been permanently deleted`);
  return new JobFailed('USER_NOT_FOUND', `there is no user "${handle}"${hint(handle, explanation)}`);
}

function asInvalidName(error: Error): never {
  throw hasCode(error, 'BAD_USER_INPUT') ? new JobFailed('NAME_INVALID', error.message) : error;
}
