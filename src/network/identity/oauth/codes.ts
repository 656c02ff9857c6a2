import { hash } from 'node:crypto';
import type { UserId } from '../../../events/ids.ts';
import { limits } from '../../../config/limits.ts';
import { createChallengeStore } from '../accounts/challenges.ts';
import { findCredentials } from '../accounts/queries.ts';
import { signIn } from '../accounts/open-session.ts';
import { waitForLogTail } from '../../model/read-your-writes.ts';
import type { Context } from '../../model/context.ts';
import { makeAppPermanent } from './idle-apps.ts';
import { beginRedemption, finishRedemption, markReused } from './redemptions.ts';
import type { AppRequest } from './request.ts';

const codes = createChallengeStore<Omit<AppRequest, 'state'> & { userId: UserId; sessionId: string }>('OAuth', limits.appCodeMs);

export interface Granted {
  readonly token: string;
  readonly scopes: readonly string[];
}

interface Claim {
  readonly code: string;
  readonly appId: string;
  readonly redirectUri: string | undefined;
  readonly verifier: string | undefined;
}

/** The viewer allows what the app has asked for. */
export async function createCode(context: Context, { app, redirectUri, challenge }: AppRequest): Promise<string> {
  const { userId, sessionId } = context.session!;
  await makeAppPermanent(context.services.database, app.id);
  return codes.create(context, { app, redirectUri, challenge, userId, sessionId });
}

/** Exchanges a code for a token. Repeating the exchange revokes that token. */
export async function redeemCode(context: Context, claim: Claim): Promise<Granted | undefined> {
  const { database, sessions } = context.services;
  // This can fail with a request to retry, so it comes before anything is recorded.
  await waitForLogTail(context.services);
  // The key covers the whole claim, so that someone who has only seen the code cannot log the user out.
  const key = hash('sha256', JSON.stringify([claim.code, claim.appId, claim.redirectUri, claim.verifier]), 'buffer');
  if (!(await codes.peek(context, claim.code)) || !(await beginRedemption(database, key))) {
    const firstSessionId = await markReused(database, key);
    if (firstSessionId !== undefined) await sessions.end(firstSessionId);
    return undefined;
  }
  const granted = await grant(context, claim);
  const session = granted && (await sessions.find(granted.token));
  if (session && (await finishRedemption(database, key, session.sessionId)).reused) await sessions.end(session.sessionId);
  return granted;
}

/** Uses the code up, also when the claim is wrong. */
async function grant(context: Context, { code, appId, redirectUri, verifier }: Claim): Promise<Granted | undefined> {
  const { services } = context;
  const allowed = await codes.consume(context, code);
  if (allowed?.app.id !== appId || allowed.redirectUri !== redirectUri) return undefined;
  // A verifier without a challenge means that somebody has taken the challenge out (RFC 9700, 4.8).
  if (allowed.challenge !== (verifier === undefined ? null : hash('sha256', verifier, 'base64url'))) return undefined;
  // In this order: what ends sessions either has ended the one that made the code, or comes after this place.
  const credentials = await findCredentials(services.database, allowed.userId, 'id');
  const sessions = await services.sessions.list(allowed.userId);
  if (credentials === null || !sessions.some(({ sessionId }) => sessionId === allowed.sessionId)) return undefined;
  const { token } = await signIn(context, allowed.userId, credentials.sessionsFrom, allowed.app).session;
  return { token: token!, scopes: allowed.app.scopes };
}
