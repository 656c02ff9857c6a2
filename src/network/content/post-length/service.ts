import { limits } from '../../../config/limits.ts';
import { badUserInput } from '../../../gateway/errors.ts';
import { rethrowAsApiError } from '../../model/settings/append-failure.ts';
import type { Context } from '../../model/context.ts';
import { requireOperator } from '../../model/operators.ts';
import { postLength } from './setting.ts';

/** A product may have no operator account, so its server key is enough. */
export async function setPostLength(context: Context, length: number): Promise<void> {
  if (!context.hasServerKey) requireOperator(context);
  if (length < 1 || length > limits.postLengthSettingMax) throw badUserInput(`"length" must be from 1 to ${limits.postLengthSettingMax}.`);
  await postLength
    .change(context.services.systemStreams, (current) => (current === length ? [] : [{ type: 'PostLengthSet', length }]))
    .catch(rethrowAsApiError);
}
