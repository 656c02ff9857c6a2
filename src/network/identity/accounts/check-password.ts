import { limits } from '../../../config/limits.ts';
import type { Handle } from '../../../platform/handle.ts';
import type { Attempt } from '../../../gateway/attempts/attempt-limits.ts';
import { apiError } from '../../../gateway/errors.ts';
import type { Context, NetworkServices } from '../../model/context.ts';
import { parseHandleInput } from '../../model/lookups.ts';
import { findOwners } from '../email/queries.ts';
import { findCredentials } from './queries.ts';
import type { Credentials } from './queries.ts';

/** Longer than any handle: it is looked up like one, and nobody has it. */
const nobody = '_'.repeat(limits.handleLengthMax + 1) as Handle;

/** What an attempt counts for, as `AttemptLimits` has it. */
type Counted = readonly [name: string, origin: string];

/**
 * Who has this handle and this password; null when nobody does. Counts as an attempt to log in. An unknown handle takes as long as a wrong password.
 * `ready`: waits until the read model knows the user. @throws RATE_LIMITED @throws OVERLOADED
 */
export async function checkPassword(
  { services, clientInfo }: Pick<Context, 'services' | 'clientInfo'>,
  typedHandle: string,
  password: string,
  ready: () => Promise<void>,
): Promise<Credentials | null> {
  const handle = parseHandleInput(typedHandle);
  return attempt(services, [handle ?? typedHandle.toLowerCase(), clientInfo.address], async () => {
    await ready();
    return verifyCredentials(handle ?? nobody, password, services);
  });
}

/**
 * Like `checkPassword`, for a confirmed email address that belongs to exactly one account: trying several would reveal their number by
 * the time taken. Attempts are counted apart from the handle's, because a shared lockout would reveal whose address it is.
 */
export function checkPasswordByEmail(
  { services, clientInfo }: Pick<Context, 'services' | 'clientInfo'>,
  email: string,
  password: string,
  ready: () => Promise<void>,
): Promise<Credentials | null> {
  return attempt(services, [attemptNameOf(email), clientInfo.address], async () => {
    await ready();
    const owners = await findOwners(services.database, email);
    return verifyCredentials(owners.length === 1 ? owners[0]!.handle : nobody, password, services);
  });
}

/** PostgreSQL may fold letters such as İ differently from JavaScript. Every spelling that finds an address must share one counter. */
function attemptNameOf(email: string): string {
  return email.normalize('NFKD').replaceAll(/\p{M}/gu, '').toLowerCase().toUpperCase();
}

/**
 * Does the viewer know the own password? Failures count for this session alone: nobody who fails to log in keeps the owner from it.
 * @throws RATE_LIMITED @throws OVERLOADED
 */
export async function confirmPassword({ services, session, loaders }: Context, password: string): Promise<boolean> {
  if (session === null) throw apiError('UNAUTHENTICATED');
  const viewer = await loaders.users.load(session.userId);
  const check = () => verifyCredentials(viewer?.handle ?? nobody, password, services);
  return (await attempt(services, [session.userId, session.sessionId], check)) !== null;
}

/** Runs `check` as an attempt to log in. @throws RATE_LIMITED */
export async function attempt(
  { attempts, metrics }: NetworkServices,
  counted: Counted,
  check: () => Promise<Credentials | null>,
): Promise<Credentials | null> {
  return attempts.enqueue(counted[1], async () => {
    const allowed = await attempts.logIn(...counted);
    if (!allowed.allowed) metrics.logInAttempts.inc({ outcome: 'rate-limited' });
    allowAttempt(allowed);
    let found: Credentials | null;
    try {
      found = await check();
    } catch (error) {
      // The password was not looked at: a system that is too busy must not lock out a user who tries again.
      await attempts.refund(...counted).catch(() => undefined);
      throw error;
    }
    metrics.logInAttempts.inc({ outcome: found === null ? 'wrong-credentials' : 'succeeded' });
    if (found !== null) await attempts.loggedIn(...counted);
    return found;
  });
}

async function verifyCredentials(handle: Handle, password: string, { passwords, database }: NetworkServices): Promise<Credentials | null> {
  const recorded = await findCredentials(database, handle);
  const possible = [...password].length <= limits.passwordLengthMax;
  const fits = await passwords.verify(possible ? password : '', (possible && recorded?.passwordHash) || null);
  return fits ? recorded : null;
}

/** @throws RATE_LIMITED */
export function allowAttempt(attempted: Attempt): void {
  if (!attempted.allowed) throw apiError('RATE_LIMITED', undefined, { retryAfterMs: attempted.retryAfterMs });
}
