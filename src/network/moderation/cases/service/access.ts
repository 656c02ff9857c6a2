import type { UserId } from '../../../../events/ids.ts';
import { isProduct, viewerOf } from '../../../../gateway/context.ts';
import { requireModerator } from '../../../identity/roles/roles.ts';
import type { Context } from '../../../model/context.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';
import { serverKeyModerator } from '../../../model/values/server-key-moderator.ts';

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

/** Like `requireCurrentModerator`, but also admits a server key that acts for no user. */
export async function requireDecisionMaker(context: Context): Promise<UserId> {
  if (!isProduct(context)) return requireCurrentModerator(context);
  await waitForLogTail(context.services);
  return serverKeyModerator;
}

/** Like `requireDecisionMaker`, but checks only once per request. Use it for reads. */
export function requireReviewer(context: Context): Promise<UserId> {
  return context.loaders.once('reviewer', () => requireDecisionMaker(context));
}
