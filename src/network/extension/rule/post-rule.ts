import { apiError, retryAfterMs } from '../../../gateway/errors.ts';
import { serverMessage } from '../../../i18n/server-message.ts';
import type { PostRule } from '../../content/posts/rule.ts';
import type { LoadedExtension } from '../module/load.ts';
import type { RequirementWatcher } from './watcher.ts';

/** Creates a gateway's rule for posts. A missing extension is a retryable error, because another gateway may have it. */
export async function createPostRule(extension: LoadedExtension | undefined, requirement: RequirementWatcher): Promise<PostRule> {
  const beforePost = extension?.beforePost && (await import('./before-post.ts')).createBeforePost(extension);
  return async (context, draft) => {
    if (requirement.missing === undefined) await requirement.load();
    if (!requirement.missing) return beforePost?.(context, draft);
    const message = serverMessage('error.extensionMissing', { name: requirement.missing, command: 'starling extension remove' });
    throw apiError('OVERLOADED', message, { retryAfterMs });
  };
}
