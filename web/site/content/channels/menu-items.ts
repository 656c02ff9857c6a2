import { t } from '../../../base/texts.ts';
import type { MenuItem } from '../../../ui/menu.tsx';
import { showToast } from '../../../ui/toast.tsx';
import type { Post } from '../../model/fragments.generated.ts';
import { isViewer } from '../../model/viewer.ts';
import { openPostDialog } from '../posts/open-dialog.ts';
import { pinnedIds } from './membership.ts';

/** The items that a channel's managers see in the menu of its posts. */
export function managerItems({ id, author, channel }: Post): readonly MenuItem[] {
  if (channel?.viewerRole !== 'MANAGER') return [];
  const isPinned = pinnedIds.peek()[channel.id]?.includes(id);
  const togglePin = () =>
    import('./post-actions.tsx').then(
      ({ setPinnedInChannel }) => setPinnedInChannel(id, !isPinned),
      () => showToast(t('common.loadFailed')),
    );
  const pin: MenuItem = { icon: 'pin', text: isPinned ? t('posts.unpin') : t('channels.pin'), run: () => void togglePin() };
  if (isViewer(author.handle)) return [pin];
  return [pin, { icon: 'trash', text: t('channels.removePost'), isDanger: true, run: () => openPostDialog('removeFromChannel', id) }];
}
