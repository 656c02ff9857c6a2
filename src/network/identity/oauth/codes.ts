import { hash } from 'node:crypto';
import type { UserId } from '../../../events/ids.ts';
import { limits } from '../../../config/limits.ts';
import { createChallengeStore } from '../accounts/challenges.ts';
import { findCredentials } from '../accounts/queries.ts';
import { openSession } from '../accounts/open-session.ts';
import { waitForLogTail } from '../../model/read-your-writes.ts';
import type { Context } from '../../model/context.ts';
import { makeAppPermanent } from './outbox.ts';
import { beginRedemption, finishRedemption, markReused } from './redemptions.ts';
import type { AppRequest } from './request.ts';
import { revokeSession } from '../accounts/revoke-session.ts';

const codes = createChallengeStore<Omit<AppRequest, 'state'> & { userId: UserId; sessionId: string }>('OAuth', limits.appCodeMs);

export interface IssuedToken {
  readonly token: string;
  readonly scopes: readonly string[];
}

interface Claim {
  readonly code: string;
  readonly appId: string;
  readonly redirectUri: string | undefined;
  readonly verifier: string | undefined;
}

/** Issues an authorization code for a request that the viewer has approved. */
export async function createCode(context: Context, { app, redirectUri, challenge }: AppRequest): Promise<string> {
  const { userId, sessionId } = context.session!;
  await makeAppPermanent(context.services, app.id);
  return codes.create(context, { app, redirectUri, challenge, userId, sessionId });
}

/** Exchanges a code for a token. Repeating the exchange revokes that token. */
export async function redeemCode(context: Context, claim: Claim): Promise<IssuedToken | undefined> {
  const { database, sessions } = context.services;
  // Waiting can fail with a retryable error, so it comes before anything is recorded.
  await waitForLogTail(context.services);
  // The key covers the whole claim, so that someone who has only seen the code cannot log the user out.
  const key = hash('sha256', JSON.stringify([claim.code, claim.appId, claim.redirectUri, claim.verifier]), 'buffer');
  if (!(await codes.peek(context, claim.code)) || !(await beginRedemption(database, key))) {
    const firstSessionId = await markReused(database, key);
    if (firstSessionId !== undefined) await revokeSession(context, firstSessionId);
    return undefined;
  }
  const granted = await grant(context, claim);
  const session = granted && (await sessions.find(granted.token));
  if (session && (await finishRedemption(database, key, session.sessionId)).reused) await revokeSession(context, session.sessionId);
  return granted;
}

/** Consumes the code even if the rest of the claim is invalid. */
async function grant(context: Context, { code, appId, redirectUri, verifier }: Claim): Promise<IssuedToken | undefined> {
  const { services } = context;
  const authorization = await codes.consume(context, code);
  if (authorization?.app.id !== appId || authorization.redirectUri !== redirectUri) return undefined;
  // A verifier without a challenge indicates a PKCE downgrade attack (RFC 9700, 4.8).
  if (authorization.challenge !== (verifier === undefined ? null : hash('sha256', verifier, 'base64url'))) return undefined;
  // The order of these reads matters. A concurrent revocation either has already ended the authorizing session, or comes after
  // `sessionsValidFrom` and so ends the new one.
  const credentials = await findCredentials(services.database, authorization.userId);
  const sessions = await services.sessions.list(authorization.userId);
  if (credentials === null || !sessions.some(({ sessionId }) => sessionId === authorization.sessionId)) return undefined;
  const { token } = await openSession(context, authorization.userId, credentials.sessionsValidFrom, authorization.app).session;
  return { token: token!, scopes: authorization.app.scopes };
}
