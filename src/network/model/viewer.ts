import type { UserId } from '../../events/ids.ts';
import { comparePositions, positionOf } from '../../events/position.ts';
import type { Position } from '../../events/position.ts';
import type { UserRow } from './user-row.ts';
import { limits } from '../../config/limits.ts';
import { apiError } from '../../gateway/errors.ts';
import type { Context } from './context.ts';

// A session begins at a place of the log. Before the read model has reached it, nobody can say that its user is gone. The end of the log says less: it may
// come from a server that is behind.

/** The viewer, or null when there is no such account any more. @throws NOT_CAUGHT_UP */
export async function loadViewer(context: SignedInContext): Promise<UserRow | null> {
  const { services, viewerId } = context;
  const { users } = context.loaders;
  const row = await users.load(viewerId);
  if (row !== null) return row;
  const opened = openedAt(context);
  if (!(await services.caughtUp.waitFor(['network'], opened, limits.caughtUpTimeoutMs))) {
    const tail = await services.logTail();
    // Otherwise an older log was restored, and the account is lost.
    if (tail === undefined || comparePositions(tail, opened) >= 0) throw apiError('NOT_CAUGHT_UP');
  }
  return users.clear(viewerId).load(viewerId);
}

/** Does the read model know already that the viewer's account is gone? */
export async function isViewerGone(context: SignedInContext): Promise<boolean> {
  const { services, loaders, viewerId } = context;
  return (
    (await services.caughtUp.waitFor(['network'], openedAt(context), 0)) && (await loaders.users.clear(viewerId).load(viewerId)) === null
  );
}

type SignedInContext = Pick<Context, 'services' | 'loaders' | 'session'> & { readonly viewerId: UserId };

function openedAt({ services, session }: SignedInContext): Position {
  return positionOf(services.logId, session?.place ?? '0');
}
