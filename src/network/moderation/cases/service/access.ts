import type { UserId } from '../../../../events/ids.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import { requireModerator } from '../../../identity/roles/roles.ts';
import type { Context } from '../../../model/context.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';

/**
 * Catches up with the log first, so that moderators see every report and lose their access at once.
 * @throws UNAUTHENTICATED
 * @throws FORBIDDEN
 */
export async function requireCurrentModerator(context: Context): Promise<UserId> {
  viewerOf(context);
  await waitForLogTail(context.services);
  return requireModerator(context);
}

/** Like `requireCurrentModerator`, but checks only once per request. Use it for reads. */
export function requireReviewer(context: Context): Promise<UserId> {
  return context.loaders.once('reviewer', () => requireCurrentModerator(context));
}
