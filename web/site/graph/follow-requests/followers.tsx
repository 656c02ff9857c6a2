import type { ApiError } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { showToast } from '../../../ui/toast.tsx';
import { mutate } from '../../model/mutate.ts';
import { storeUser, cachedUser, idOfShown } from '../../model/users.ts';
import { changeViewer, viewer } from '../../model/viewer.ts';
import { Menu } from '../../../ui/menu.tsx';
import { removeFollowerMutation } from './operations.generated.ts';

import './requests.css';

/** The menu of a row in the viewer's own list of followers. */
export function FollowerMenu({ handle }: { readonly handle: string }) {
  const user = cachedUser(handle).value;
  if (!user?.followsViewer) return <span class="request-decision">{t('follows.notFollower')}</span>;
  return (
    <Menu
      label={t('common.moreOptions', { name: user.name })}
      items={() => [{ icon: 'leave', text: t('follows.removeFollower'), run: () => void remove(handle) }]}
    />
  );
}

export async function remove(handle: string): Promise<void> {
  if (!(await changeFollower(removeFollowerMutation, handle))) return;
  const done = t('follows.followerRemoved', { handle });
  showToast(viewer.peek()?.locked ? done : `${done} ${t('follows.canFollowAgain')}`);
}

export type FollowerMutation = typeof removeFollowerMutation;

export async function changeFollower(document: FollowerMutation, handle: string): Promise<boolean> {
  try {
    const changed = await mutate(document, { handle: idOfShown(handle) });
    if (changed.user) storeUser(changed.user);
    changeViewer(changed.viewer);
    return true;
  } catch (error) {
    showToast((error as ApiError).message);
    return false;
  }
}
