import { limits } from '../../../config/limits.ts';
import type { Handle } from '../../../platform/handle.ts';
import { handlesIn, isRemoteHandle } from '../../../text/addresses.ts';
import { checkFederates } from '../../identity/privacy/reach.ts';
import type { Context } from '../../model/context.ts';
import type { PostDetails } from './details.ts';

/**
 * Returns `details.mentions` for a text that mentions remote users, and nothing for any other. An address that cannot be found stays plain text,
 * so a slow server never keeps a user from posting.
 */
export async function resolveMentions(context: Context, text: string): Promise<Pick<PostDetails, 'mentions'>> {
  const { fediverse } = context.services;
  const handles = fediverse && text.length <= limits.postBytesMax ? handlesIn(text).slice(0, limits.remoteMentionsMax) : [];
  if (!fediverse || !handles.some(isRemoteHandle) || (await checkFederates(context, 'text'))) return {};
  const found = await Promise.all(
    handles.map(async (handle) => (isRemoteHandle(handle) ? (await fediverse.findAccount(context, handle as Handle))?.handle : handle)),
  );
  const mentions = [...new Set(found)].filter((handle) => handle !== undefined);
  return mentions.some(isRemoteHandle) ? { mentions } : {};
}
