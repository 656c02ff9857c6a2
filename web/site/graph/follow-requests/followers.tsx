import type { ApiError } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { showToast } from '../../../ui/toast.tsx';
import { mutate } from '../../model/mutate.ts';
import { storeUser, userOf } from '../../model/users.ts';
import { changeViewer, viewer } from '../../model/viewer.ts';
import { Menu } from '../../../ui/menu.tsx';
import { removeFollowerMutation } from './operations.generated.ts';

import './requests.css';

/** The menu of a row in the viewer's own list of followers. */
export function FollowerMenu({ handle }: { readonly handle: string }) {
  const person = userOf(handle).value;
  if (!person?.followsViewer) return <span class="request-decision">{t('Does not follow you')}</span>;
  return (
    <Menu
      label={t('More about {name}', { name: person.name })}
      items={() => [{ icon: 'leave', text: t('Remove follower'), run: () => void remove(handle) }]}
    />
  );
}

export async function remove(handle: string): Promise<void> {
  if (!(await changeFollower(removeFollowerMutation, handle))) return;
  const done = t('@{handle} no longer follows you, and is not told.', { handle });
  showToast(viewer.peek()?.locked ? done : `${done} ${t('Anybody can follow you without asking.')}`);
}

export type FollowerMutation = typeof removeFollowerMutation;

export async function changeFollower(document: FollowerMutation, handle: string): Promise<boolean> {
  try {
    const changed = await mutate(document, { handle });
    if (changed.user) storeUser(changed.user);
    changeViewer(changed.viewer);
    return true;
  } catch (error) {
    showToast((error as ApiError).message);
    return false;
  }
}
