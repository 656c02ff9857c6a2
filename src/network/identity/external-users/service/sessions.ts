import { limits } from '../../../../config/limits.ts';
import { requireServerKey } from '../../../../gateway/context.ts';
import { apiError, badUserInput } from '../../../../gateway/errors.ts';
import type { Session } from '../../../../gateway/sessions/sessions.ts';
import type { Context, NetworkServices } from '../../../model/context.ts';
import { fail, type Result } from '../../../model/result.ts';
import { parseExternalId } from '../external-id.ts';
import { findExternalUser } from '../queries.ts';
import { findCurrentUser } from './read.ts';
import type { UserId } from '../../../../events/ids.ts';
import type { TokenScope } from '../scopes.ts';

export interface UserToken {
  readonly token: string;
  readonly expiresAt: number;
}

interface UserTokenInput {
  readonly externalId: string;
  readonly expiresInSeconds: number;
  readonly scopes?: readonly TokenScope[] | null;
}

export async function createUserToken(
  context: Context,
  { externalId, expiresInSeconds, scopes }: UserTokenInput,
): Promise<Result<UserToken> & { readonly suspendedId?: UserId }> {
  requireServerKey(context);
  const delegatedForMs = expiresInSeconds * 1_000;
  if (delegatedForMs <= 0 || delegatedForMs > limits.userTokenMsMax)
    throw badUserInput(`"expiresInSeconds" must be from 1 to ${limits.userTokenMsMax / 1_000}.`);
  const user = await findCurrentUser(context.services, externalId);
  if (user === undefined) return fail('external-id-unknown', 'externalId');
  if (user.isSuspended) return { ...fail('account-suspended', 'externalId'), suspendedId: user.userId };
  const { token, session } = await context.services.sessions.open(user.userId, {
    place: user.sessionsValidFrom,
    delegatedForMs,
    scopes: scopes ? [...new Set(scopes)] : undefined,
  });
  return { ok: true, token, expiresAt: session.expiresAt };
}

/** Implements `GatewayServices.actAs`. */
export async function actAs(services: NetworkServices, externalId: string): Promise<Session> {
  // Most requests need not wait for the read model. If the account was just deleted or suspended, its actor rejects any write.
  const known = parseExternalId(externalId) && (await findExternalUser(services.database, externalId));
  const user = known && !known.isSuspended ? known : await findCurrentUser(services, externalId);
  if (user === undefined)
    throw apiError(
      'UNAUTHENTICATED',
      'No account has the external id in Starling-User. It was deleted, or you have not called ensureUser yet.',
    );
  if (user.isSuspended) throw apiError('FORBIDDEN', 'The account in Starling-User is suspended.');
  return { userId: user.userId, sessionId: '', expiresAt: Number.MAX_SAFE_INTEGER, place: user.sessionsValidFrom, isDelegated: true };
}
