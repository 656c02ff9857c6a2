import type { UserId } from '../../../events/ids.ts';
import type { Position } from '../../../events/position.ts';
import { startOfLog } from '../../../gateway/connections.ts';
import { describeDevice } from '../../../gateway/sessions/device.ts';
import type { AppGrant } from '../../../gateway/sessions/sessions.ts';
import type { Context } from '../../model/context.ts';
import { fail, type Failure, type Success } from '../../model/result.ts';
import { setAuthenticatedAt } from './reauthentication.ts';
import type { Credentials } from './queries.ts';

export interface OpenedSession {
  readonly userId: UserId;
  /** The token is null if the current session continues. */
  readonly session: Promise<{ readonly token: string | null; readonly expiresAt: number }>;
}

/** `suspendedId` is set if the user has authenticated, but is suspended. */
export type SessionResult = (Success & OpenedSession) | (Failure & { readonly suspendedId?: UserId });

/** The last step of every login method. Pass `authenticatedAt` if the user authenticated before this request. */
export async function completeLogin(context: Context, credentials: Credentials, authenticatedAt?: number): Promise<SessionResult> {
  const { services } = context;
  if (credentials.suspended) return { ...fail('account-suspended'), suspendedId: credentials.userId };
  const position: Position = (await services.readModel.position('network')) ?? startOfLog(services.logId);
  return { ok: true, position, ...openSession(context, credentials.userId, credentials.sessionsValidFrom, undefined, authenticatedAt) };
}

/**
 * `place` is a log position at which the credentials were valid. If the password was changed or the account suspended after it, the new
 * session is already revoked.
 */
export function openSession(
  { services, clientInfo }: Pick<Context, 'services' | 'clientInfo'>,
  userId: UserId,
  place: string,
  app?: AppGrant,
  authenticatedAt?: number,
): OpenedSession {
  const opened = services.sessions.open(userId, { place, device: app?.name ?? describeDevice(clientInfo.userAgent), app });
  const session = opened.then(async ({ token, session: { sessionId, expiresAt } }) => {
    if (authenticatedAt !== undefined) await setAuthenticatedAt(services.database, sessionId, authenticatedAt);
    return { token, expiresAt };
  });
  // The caller that awaits the session reports the error. A newly registered account exists either way.
  session.catch(() => undefined);
  return { userId, session };
}
