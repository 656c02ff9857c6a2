import { limits } from '../../../config/limits.ts';
import { badUserInput } from '../../../gateway/errors.ts';
import type { Context } from '../../model/context.ts';
import { requireOperator } from '../../model/operators.ts';
import { rethrowAsApiError } from '../../model/settings/append-failure.ts';
import type { Image } from '../../model/values/image.ts';
import { mediaPerPost } from './setting.ts';

/** A product may have no operator account, so its server key is enough. */
export async function setMediaPerPost(context: Context, count: number): Promise<void> {
  if (!context.hasServerKey) requireOperator(context);
  if (count < 1 || count > limits.mediaPerPostSettingMax) throw badUserInput(`"count" must be from 1 to ${limits.mediaPerPostSettingMax}.`);
  await mediaPerPost
    .change(context.services.systemStreams, (current) => (current === count ? [] : [{ type: 'MediaPerPostSet', count }]))
    .catch(rethrowAsApiError);
}

/** The most files that a post may have. One that already has more `attached` keeps that number, so that it stays editable. */
export function mediaLimitOf({ services }: Context, attached: readonly Image[] = []): number {
  return Math.max(services.settings.current(mediaPerPost), attached.length);
}
