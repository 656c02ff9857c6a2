import { t } from '../../../base/texts.ts';
import type { MenuItem } from '../../../ui/menu.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { userOf } from '../../model/users.ts';
import { relate } from './relate.ts';
import { muting } from '../blocks/muting.tsx';

/** The menu items for muting, blocking and removing a follower. */
export function relationshipMenuItems(handle: string): readonly MenuItem[] {
  const person = userOf(handle).peek();
  const change = (relation: 'mute' | 'block', done: string) => () =>
    void relate(relation, handle).then((isDone) => isDone && showToast(done));
  return [
    person?.viewerMutes
      ? { icon: 'mute', text: t('Unmute @{handle}', { handle }), run: change('mute', t('You hear @{handle} again.', { handle })) }
      : { icon: 'mute', text: t('Mute @{handle}', { handle }), run: change('mute', t('@{handle} is muted, and is not told.', { handle })) },
    { icon: 'quiet', text: t('Mute for a time'), run: () => (muting.value = handle) },
    ...(person?.followsViewer
      ? [
          {
            icon: 'leave',
            text: t('Remove follower'),
            run: () => void import('../follow-requests/followers.tsx').then(({ remove }) => remove(handle)),
          } as const,
        ]
      : []),
    person?.viewerBlocks
      ? { icon: 'block', text: t('Unblock @{handle}', { handle }), run: change('block', t('@{handle} is no longer blocked.', { handle })) }
      : {
          icon: 'block',
          text: t('Block @{handle}', { handle }),
          isDanger: true,
          run: change('block', t('@{handle} is blocked.', { handle })),
        },
  ];
}
