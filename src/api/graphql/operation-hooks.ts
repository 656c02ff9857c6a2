import type { OperationHooks } from '../../gateway/context.ts';
import { describeUserError, userErrorMessages } from '../../network/errors.ts';
import type { Context } from '../../network/model/context.ts';
import { waitForAtLeast } from '../../network/model/read-your-writes.ts';
import type { UserError } from '../../network/model/user-errors.ts';
import { isRecord } from '../../platform/json.ts';

export const operationHooks: OperationHooks = {
  // Fields that read other projections wait for `loaders.minPosition`.
  waitFor: (context, position) => waitForAtLeast(context as Context, ['network'], position),
  formatUserError(error) {
    // An extension's own payload type can have `userErrors` of any shape.
    if (!isRecord(error) || !Object.hasOwn(userErrorMessages, String(error['code']))) return undefined;
    const userError = error as unknown as UserError;
    return { code: userError.code, ...describeUserError(userError), field: userError.field };
  },
  // A token that nobody received simply expires.
  repeatableMutations: ['ensureUser', 'createUserToken'],
};
