import { pendingFollowQuery } from './pending-follow.generated.ts';
import { execute } from '../../../base/api.ts';
import { cachedUser } from '../../model/users.ts';

/** A server that accepts follows automatically usually does so within seconds. */
const delaysMs = [500, 1_000, 2_000, 4_000, 8_000, 15_000, 30_000, 60_000];

/** Updates a remote user in the store when their server responds to the follow request that the viewer has just sent. */
export async function watchPendingFollow(handle: string): Promise<void> {
  const cached = cachedUser(handle);
  for (const delayMs of delaysMs) {
    await new Promise((resolve) => setTimeout(resolve, delayMs));
    const before = cached.peek();
    if (!before?.viewerRequested) return;
    const found = await execute(pendingFollowQuery, { handle }).catch(() => undefined);
    // The viewer may have withdrawn the request in the meantime.
    if (cached.peek() === before) cached.value = { ...before, ...found?.user };
  }
}
