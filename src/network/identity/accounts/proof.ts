import { viewerOf } from '../../../gateway/context.ts';
import { limits } from '../../../config/limits.ts';
import type { Session } from '../../../projections/postgres/database.ts';
import type { Context } from '../../model/context.ts';
import { refused } from '../../model/payloads.ts';
import type { Payload } from '../../model/graphql/payload.ts';
import { confirmPassword } from './check-password.ts';

// A token alone must not be enough to take an account over. So what changes the ways in needs a fresh proof, of whatever kind.

/**
 * The refusal, unless the password is right or, without one, the session has a fresh proof. `field`: where the input has the password.
 * @throws UNAUTHENTICATED @throws RATE_LIMITED
 */
export async function demandProof(context: Context, password?: string | null, field = 'password'): Promise<Payload | undefined> {
  if (context.session?.app) return refused('proof-needed');
  if (typeof password === 'string')
    return (await confirmPassword(context, password)) ? undefined : refused('wrong-credentials', 'input', field);
  const { database, clock } = context.services;
  const fresh = await database.query({
    text: 'select from starling.sessions where token_hash = $1 and coalesce(proved_at, created_at) > $2',
    values: [keyOfSession(context), clock.now() - limits.proofMs],
  });
  return fresh.length > 0 ? undefined : refused('proof-needed');
}

/** The viewer has just shown a way in. */
export async function noteProof(context: Context): Promise<Payload> {
  const { database, clock } = context.services;
  viewerOf(context);
  await setProvedAt(database, context.session!.sessionId, clock.now());
  return { userErrors: [] };
}

/** `time`: milliseconds since the epoch. */
export async function setProvedAt(database: Session, sessionId: string, time: number): Promise<void> {
  await database.query({
    text: 'update starling.sessions set proved_at = $2 where token_hash = $1',
    values: [Buffer.from(sessionId, 'base64url'), time],
  });
}

function keyOfSession(context: Context): Buffer {
  viewerOf(context);
  return Buffer.from(context.session!.sessionId, 'base64url');
}
