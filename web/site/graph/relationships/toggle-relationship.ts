import type { ApiError } from '../../../base/api.ts';
import { showToast } from '../../../ui/toast.tsx';
import { mutate } from '../../model/mutate.ts';
import { cachedUser, needsFollowRequest } from '../../model/users.ts';
import { unmuteMutation, unfollowMutation, unblockMutation, muteMutation, followMutation, blockMutation } from './operations.generated.ts';

const relations = {
  follow: { on: followMutation, off: unfollowMutation, flag: 'viewerFollows' },
  block: { on: blockMutation, off: unblockMutation, flag: 'viewerBlocks' },
  mute: { on: muteMutation, off: unmuteMutation, flag: 'viewerMutes' },
} as const;

/** Toggles a relationship optimistically, and rolls it back if the request fails. */
export async function toggleRelationship(relation: keyof typeof relations, handle: string): Promise<boolean> {
  const { on, off } = relations[relation];
  const cached = cachedUser(handle);
  const before = cached.peek();
  if (!before) return false;
  const flag = relation === 'follow' && needsFollowRequest(before) ? 'viewerRequested' : relations[relation].flag;
  const isOn = !before[flag];
  cached.value = { ...before, [flag]: isOn, ...(relation === 'block' && isOn && { viewerFollows: false }) };
  try {
    const { user } = await mutate(isOn ? on : off, { handle: before.id });
    if (user) cached.value = { ...before, ...cached.peek(), ...user };
    if (before.remote && user?.viewerRequested)
      void import('./pending-follow.ts').then(({ watchPendingFollow }) => watchPendingFollow(handle));
    return true;
  } catch (error) {
    cached.value = before;
    showToast((error as ApiError).message);
    return false;
  }
}
