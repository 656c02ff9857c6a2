import type { ApiError } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { showToast } from '../../../ui/toast.tsx';
import { mutate } from '../../model/mutate.ts';
import { cachedUser } from '../../model/users.ts';
import { changeViewer } from '../../model/viewer.ts';
import type { Post } from '../../model/fragments.generated.ts';
import { unpinMutation, pinMutation } from './operations.generated.ts';

export function isPinned({ id, author }: Post): boolean {
  return (
    cachedUser(author.handle)
      .peek()
      ?.pinnedPosts?.some((pin) => pin.id === id) ?? false
  );
}

/** Pins or unpins one of the viewer's posts. */
export async function setPinned(id: string, isOn: boolean): Promise<void> {
  try {
    const { post } = await mutate(isOn ? pinMutation : unpinMutation, {
      id,
    });
    if (post) changeViewer(post.author);
    showToast(isOn ? t('posts.pinnedToast') : t('posts.unpinnedToast'));
  } catch (error) {
    showToast((error as ApiError).message);
  }
}
