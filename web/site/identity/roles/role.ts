import type { Role } from '../../instance/about/operations.generated.ts';
import { signal } from '@preact/signals';
import { t } from '../../../base/texts.ts';
import type { MenuItem } from '../../../ui/menu.tsx';
import { navigate } from '../../navigation/router.ts';

export const role = signal<Role | null>(null);

/** `user` is an id or a handle. */
export function casePath(user: string, postId?: string): string {
  return `/moderation/case?${new URLSearchParams({ handle: user, ...(postId && { post: postId }) }).toString()}`;
}

/** `action` is selected when the case opens. */
export function channelCasePath(channel: string, action?: 'DELETE'): string {
  return `/moderation/case?${new URLSearchParams({ channel, ...(action && { action }) }).toString()}`;
}

/** The items that moderators see in the menu of a post or profile. */
export function moderatorItems(userId: string, postId?: string): MenuItem[] {
  return role.value ? [{ icon: 'warning', text: t('moderation.moderate'), run: () => navigate(casePath(userId, postId)) }] : [];
}
