import type { UserId } from '../../events/ids.ts';
import { comparePositions, unpackPosition, type Position } from '../../events/position.ts';
import type { UserRow } from './rows/user-row.ts';
import { limits } from '../../config/limits.ts';
import { apiError } from '../../gateway/errors.ts';
import type { Context } from './context.ts';

// Each session records the log position at which it was created. A missing user row only means that the account is gone once the read model
// has reached that position. Waiting for the end of the log is not enough, because a lagging server may report an old end.

/**
 * Returns null if the viewer's account no longer exists.
 * @throws NOT_CAUGHT_UP
 */
export async function loadViewer(context: LoggedInContext): Promise<UserRow | null> {
  const { services, viewerId } = context;
  const { users } = context.loaders;
  const row = await users.load(viewerId);
  if (row !== null) return row;
  const position = sessionPosition(context);
  if (!(await services.caughtUp.waitFor(['network'], position, limits.caughtUpTimeoutMs))) {
    const tail = await services.logTail();
    // If the log ends before the session's position, it was restored from an older backup and the account is lost.
    if (tail === undefined || comparePositions(tail, position) >= 0) throw apiError('NOT_CAUGHT_UP');
  }
  return users.clear(viewerId).load(viewerId);
}

/** Whether the read model already shows that the viewer's account is suspended or deleted. Does not wait for it to catch up. */
export async function isViewerInactive(context: LoggedInContext): Promise<boolean> {
  const { services, loaders, viewerId } = context;
  return (
    (await services.caughtUp.waitFor(['network'], sessionPosition(context), 0)) &&
    (await loaders.users.clear(viewerId).load(viewerId)) === null
  );
}

type LoggedInContext = Pick<Context, 'services' | 'loaders' | 'session'> & { readonly viewerId: UserId };

function sessionPosition({ services, session }: LoggedInContext): Position {
  return unpackPosition(services.logId, session?.place ?? '0');
}
