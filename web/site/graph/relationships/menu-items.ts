import { t } from '../../../base/texts.ts';
import type { MenuItem } from '../../../ui/menu.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { cachedUser } from '../../model/users.ts';
import { toggleRelationship } from './toggle-relationship.ts';
import { blocking } from '../blocks/blocking.tsx';
import { muting } from '../blocks/muting.tsx';

/** The menu items for muting, blocking and removing a follower. */
export function relationshipMenuItems(handle: string): readonly MenuItem[] {
  const user = cachedUser(handle).peek();
  const change = (relation: 'mute' | 'block', done: string) => () =>
    void toggleRelationship(relation, handle).then((isDone) => isDone && showToast(done));
  return [
    user?.viewerMutes
      ? { icon: 'mute', text: t('mutes.unmuteUser', { handle }), run: change('mute', t('mutes.undone', { handle })) }
      : { icon: 'mute', text: t('mutes.muteUser', { handle }), run: change('mute', t('mutes.done', { handle })) },
    { icon: 'quiet', text: t('mutes.temporary'), run: () => (muting.value = handle) },
    ...(user?.followsViewer
      ? [
          {
            icon: 'leave',
            text: t('follows.removeFollower'),
            run: () => void import('../follow-requests/followers.tsx').then(({ remove }) => remove(handle)),
          } as const,
        ]
      : []),
    user?.viewerBlocks
      ? { icon: 'block', text: t('blocks.unblockUser', { handle }), run: change('block', t('blocks.undone', { handle })) }
      : {
          icon: 'block',
          text: t('blocks.blockUser', { handle }),
          isDanger: true,
          run: () => (blocking.value = handle),
        },
  ];
}
