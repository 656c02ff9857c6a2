import { apiError, retryAfterMs } from '../../../gateway/errors.ts';
import { serverMessage } from '../../../i18n/server-message.ts';
import type { PostRule } from '../../content/posts/rule.ts';
import type { LoadedExtension } from '../module/load.ts';
import { requirement } from './requirement.ts';
import type { CurrentSettings } from '../../model/settings/current-settings.ts';

/** Creates a gateway's rule for posts. A missing extension is a retryable error, because another gateway may have it. */
export async function createPostRule(extension: LoadedExtension | undefined, settings: CurrentSettings): Promise<PostRule> {
  const beforePost = extension?.beforePost && (await import('./before-post.ts')).createBeforePost(extension);
  return async (context, draft) => {
    if (settings.current(requirement) === undefined) await settings.refresh(requirement);
    const name = settings.current(requirement);
    if (!name || name === extension?.name) return beforePost?.(context, draft);
    const message = serverMessage('error.extensionMissing', { name, command: 'starling extension remove' });
    throw apiError('OVERLOADED', message, { retryAfterMs });
  };
}
