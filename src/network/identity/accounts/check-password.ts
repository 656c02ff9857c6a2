import { limits } from '../../../config/limits.ts';
import { nameIdOf, type UserId } from '../../../events/ids.ts';
import { readHolder } from '../../model/handle-holders.ts';
import type { Attempt } from '../../../gateway/attempts/attempt-limits.ts';
import { apiError } from '../../../gateway/errors.ts';
import type { Context, NetworkServices } from '../../model/context.ts';
import { parseHandleInput } from '../../model/lookups.ts';
import { findByAddress } from '../email/queries.ts';
import { findCredentials, findCurrentHandle, type Credentials } from './queries.ts';
import { waitForLogTail } from '../../model/read-your-writes.ts';
import { normalize } from '../../../text/normalize.ts';

/** It belongs to no account, but is looked up like a real id. */
const nobody = '00000000-0000-4000-8000-000000000000' as UserId;

/** The rate limit key of an attempt. See `AttemptLimits`. */
type AttemptKey = readonly [name: string, origin: string];

/**
 * Returns the user's credentials if the password is correct, or null. Counts as a login attempt. An unknown handle takes as long as a wrong
 * password. `ready` waits for the read model to catch up.
 * @throws RATE_LIMITED
 * @throws OVERLOADED
 */
export async function checkPassword(
  context: Context,
  handleInput: string,
  password: string,
  ready: () => Promise<void>,
): Promise<Credentials | null> {
  const { services } = context;
  const { userId, attemptName } = await resolveLoginName(services, handleInput);
  return withLoginLimit(services, attemptKeyOf(context, attemptName), async () => {
    await ready();
    return verifyCredentials(userId, password, services);
  });
}

/** A former handle logs in too, because password managers remember it. Its attempts count as the current handle's, so that it adds no guesses. */
export async function resolveLoginName(
  { database, namespace }: NetworkServices,
  input: string,
): Promise<{ userId: UserId; attemptName: string }> {
  const handle = parseHandleInput(input);
  const userId = (handle && (await readHolder(database, nameIdOf(handle, namespace)))) ?? nobody;
  return { userId, attemptName: (await findCurrentHandle(database, userId)) ?? handle ?? input.toLowerCase() };
}

/**
 * Like `checkPassword`, for a confirmed email address that belongs to exactly one account. Trying several accounts would reveal their
 * number through timing. Attempts are counted separately from the handle's, because a shared lockout would reveal who owns the address.
 */
export async function checkPasswordByEmail(context: Context, email: string, password: string): Promise<Credentials | null> {
  const { services } = context;
  // A read model that is being rebuilt contains former addresses.
  await waitForLogTail(services);
  return withLoginLimit(services, attemptKeyOf(context, attemptNameOf(email)), async () => {
    const owners = await findByAddress(services.database, email);
    return verifyCredentials(owners.length === 1 ? owners[0]!.userId : nobody, password, services);
  });
}

/** A product's server logs many users in from one IP address, so only the attempts for the same account count together. */
export function attemptKeyOf({ hasServerKey, clientInfo }: Context, name: string): AttemptKey {
  return [name, hasServerKey ? `server key for ${name}` : clientInfo.address];
}

/** PostgreSQL may fold letters such as İ differently from JavaScript. Every spelling that finds an address must share one counter. */
function attemptNameOf(email: string): string {
  return normalize(email, 'NFKD').replaceAll(/\p{M}/gu, '').toLowerCase().toUpperCase();
}

/**
 * Verifies the viewer's password. Failures are counted per session, so someone else's failed logins cannot lock the owner out of this.
 * @throws RATE_LIMITED
 * @throws OVERLOADED
 */
export async function confirmPassword({ services, session }: Context, password: string): Promise<boolean> {
  if (session === null) throw apiError('UNAUTHENTICATED');
  const check = () => verifyCredentials(session.userId, password, services);
  return (await withLoginLimit(services, [session.userId, session.sessionId], check)) !== null;
}

/**
 * Runs `check` as a rate-limited login attempt.
 * @throws RATE_LIMITED
 */
export async function withLoginLimit(
  { attempts, metrics }: NetworkServices,
  key: AttemptKey,
  check: () => Promise<Credentials | null>,
): Promise<Credentials | null> {
  return attempts.enqueue(key[1], async () => {
    const allowed = await attempts.logIn(...key);
    if (!allowed.allowed) metrics.logInAttempts.inc({ outcome: 'rate-limited' });
    enforceAttemptLimit(allowed);
    let found: Credentials | null;
    try {
      found = await check();
    } catch (error) {
      // The password was never checked. An overloaded server must not lock out a user who retries.
      await attempts.refund(...key).catch(() => undefined);
      throw error;
    }
    metrics.logInAttempts.inc({ outcome: found === null ? 'wrong-credentials' : 'succeeded' });
    if (found !== null) await attempts.loggedIn(...key);
    return found;
  });
}

async function verifyCredentials(userId: UserId, password: string, { passwords, database }: NetworkServices): Promise<Credentials | null> {
  const stored = await findCredentials(database, userId);
  const hasValidLength = [...password].length <= limits.passwordLengthMax;
  const matches = await passwords.verify(hasValidLength ? password : '', (hasValidLength && stored?.passwordHash) || null);
  return matches ? stored : null;
}

/** @throws RATE_LIMITED */
export function enforceAttemptLimit(attempted: Attempt): void {
  if (!attempted.allowed) throw apiError('RATE_LIMITED', undefined, { retryAfterMs: attempted.retryAfterMs });
}
