import type { OperationHooks } from '../../gateway/context.ts';
import { describeUserError, userErrorMessages } from '../../network/errors.ts';
import type { Context } from '../../network/model/context.ts';
import { waitForAtLeast } from '../../network/model/read-your-writes.ts';
import type { UserError } from '../../network/model/user-errors.ts';
import { isRecord } from '../../platform/json.ts';
import { toUserErrorSource } from './extension/records.ts';

export const operationHooks: OperationHooks = {
  // Fields that read other projections wait for `loaders.minPosition`.
  waitFor: (context, position) => waitForAtLeast(context as Context, ['network'], position),
  formatUserError(error) {
    if (!isRecord(error)) return undefined;
    // An extension's payloads have their own codes, and can hold errors in their public form or in any other shape.
    const userError = (toUserErrorSource(error) ?? error) as UserError;
    if (typeof userError.message?.message !== 'string' && !Object.hasOwn(userErrorMessages, userError.code)) return undefined;
    return { code: userError.code, ...describeUserError(userError), field: userError.field };
  },
  // A token that nobody received simply expires.
  repeatableMutations: ['ensureUser', 'linkUser', 'createUserToken', 'deleteUser'],
};
