import { limits } from '../../../config/limits.ts';
import { viewerOf } from '../../../gateway/context.ts';
import { serverMessage } from '../../../i18n/server-message.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import type { Context } from '../../model/context.ts';
import { fail, type Failure, type Result } from '../../model/result.ts';
import { confirmPassword } from './check-password.ts';
import { apiError } from '../../../gateway/errors.ts';

// A stolen token must not be enough to take over an account, so changing login methods requires reauthentication.

/**
 * Returns a failure unless the password is right or, without one, the user has authenticated recently. `field` names the password in the input.
 * @throws UNAUTHENTICATED
 * @throws FORBIDDEN for a delegated session.
 * @throws RATE_LIMITED
 */
export async function requireReauthentication(
  context: Context,
  password?: string | null,
  field = 'password',
): Promise<Failure | undefined> {
  forbidDelegatedSession(context);
  if (context.session?.app) return fail('proof-needed');
  if (typeof password === 'string')
    return (await confirmPassword(context, password))
      ? undefined
      : { ok: false, error: { code: 'wrong-credentials', message: serverMessage('error.wrongPassword'), field: [field] } };
  const { database, clock } = context.services;
  const fresh = await database.query({
    text: 'select from starling.sessions where token_hash = $1 and coalesce(proved_at, created_at) > $2',
    values: [sessionTokenHash(context), clock.now() - limits.proofMs],
  });
  return fresh.length > 0 ? undefined : fail('proof-needed');
}

/**
 * Access that a server key granted must not be able to outlast the token or the key.
 * @throws FORBIDDEN
 */
export function forbidDelegatedSession({ session }: Context): void {
  if (session?.isDelegated)
    throw apiError(
      'FORBIDDEN',
      'Only a user who has logged in to Starling can do this. To delete an account, use a server key with Starling-User.',
    );
}

/** Records that the viewer has just authenticated. */
export async function recordReauthentication(context: Context): Promise<Result> {
  const { database, clock } = context.services;
  viewerOf(context);
  await setAuthenticatedAt(database, context.session!.sessionId, clock.now());
  return { ok: true };
}

/** `time` is in epoch milliseconds. */
export async function setAuthenticatedAt(database: Queryable, sessionId: string, time: number): Promise<void> {
  await database.query({
    text: 'update starling.sessions set proved_at = $2 where token_hash = $1',
    values: [Buffer.from(sessionId, 'base64url'), time],
  });
}

function sessionTokenHash(context: Context): Buffer {
  viewerOf(context);
  return Buffer.from(context.session!.sessionId, 'base64url');
}
