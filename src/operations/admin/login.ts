import { unlockLogins } from '../../network/moderation/administration/service/accounts.ts';
import { giveResetLink } from '../../network/moderation/administration/service/reset-links.ts';
import { asOperator, toOperationError } from './as-operator.ts';
import { handleArg, textArg, defineOperation, optional } from '../runtime/operation.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import { findTypedAccount, noSuchUser } from './find-account.ts';

export const resetLinkOperation = defineOperation(
  'reset-link',
  { handle: handleArg, publicUrl: optional(textArg) },
  async (node, { handle, publicUrl = node.publicUrl ?? node.url }, context) => {
    if (publicUrl === undefined)
      throw new OperationFailed('URL_UNKNOWN', 'this node has no gateway, so the URL of the site is unknown: pass it with --public-url');
    const caller = asOperator(node, context);
    if ((await findTypedAccount(caller, handle, 'current')) === undefined) throw noSuchUser(handle);
    const result = await giveResetLink(caller, { handle, publicUrl });
    if (result.ok) return { handle, id: result.userId, url: result.url, expiresAt: new Date(result.expiresAt).toISOString() };
    if (result.error.code === 'user-not-found' || result.error.code === 'account-deleted') throw noSuchUser(handle);
    throw toOperationError(result, { 'account-suspended': `${handle} is suspended: run "starling user restore ${handle}" first` });
  },
);

/** In the result, `anybody` is false only if it is certain that no user was locked out. */
export const unlockOperation = defineOperation('unlock', {}, async (node, _, context) => ({
  anybody: await unlockLogins(asOperator(node, context)),
}));
