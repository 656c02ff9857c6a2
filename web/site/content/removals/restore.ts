import { signal } from '@preact/signals';
import type { ApiError } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import { showToast } from '../../../ui/toast.tsx';
import { mutate } from '../../model/mutate.ts';
import { postPath, storePost } from '../../model/posts.ts';
import { restorePostMutation } from './operations.generated.ts';

/** Increment it after restoring posts that a cached timeline of a channel may lack, so that Back loads it again. */
export const restorations = signal(0);

/** Shows the result in a toast, and returns whether the post is back. */
export async function restorePost(id: string): Promise<boolean> {
  try {
    const { post } = await mutate(restorePostMutation, { id });
    // Staff can restore a post in a private channel that they cannot read.
    if (post) storePost(post);
    showToast(t('removals.restored'), post ? { text: t('common.view'), href: siteUrl(postPath(post)) } : undefined);
    return true;
  } catch (error) {
    showToast((error as ApiError).message);
    return false;
  }
}
