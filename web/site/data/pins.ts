import type { ApiError } from '../../base/api.ts';
import { t } from '../../base/texts.ts';
import { say } from '../../parts/toast.tsx';
import { mutations } from './documents.ts';
import { mutate } from './mutate.ts';
import { personOf } from './people.ts';
import type { Post, Profile } from './types.ts';
import { changeViewer } from './viewer.ts';

export function isPinned({ id, author }: Post): boolean {
  return (
    personOf(author.handle)
      .peek()
      ?.pinnedPosts?.some((pin) => pin.id === id) ?? false
  );
}

/** Of a post of the viewer. */
export async function setPinned(id: string, isOn: boolean): Promise<void> {
  try {
    const { post } = await mutate<{ post: { author: Pick<Profile, 'pinnedPosts'> } | null }>(isOn ? mutations.pin : mutations.unpin, {
      id,
    });
    if (post) changeViewer(post.author);
    say(isOn ? t('Pinned to your profile.') : t('Unpinned.'));
  } catch (error) {
    say((error as ApiError).message);
  }
}
