import { t } from '../../../base/texts.ts';
import type { MenuItem } from '../../../ui/menu.tsx';
import { cachedUser } from '../../model/users.ts';

export function followOptionItems(handle: string): readonly MenuItem[] {
  const options = cachedUser(handle).peek()?.viewerFollowOptions;
  if (!options) return [];
  const { hideReposts } = options;
  const run = () => void import('./follow-options.tsx').then(({ setFollowOption }) => setFollowOption(handle, 'hideReposts', !hideReposts));
  return [{ icon: 'repost', text: hideReposts ? t('followOptions.showReposts') : t('followOptions.hideReposts'), run }];
}
