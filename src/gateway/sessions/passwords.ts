import { hash, verify } from '@node-rs/argon2';
import { limits } from '../../config/limits.ts';
import { serverMessage } from '../../i18n/server-message.ts';
import { Semaphore } from '../../platform/semaphore.ts';
import { apiError, badUserInput, retryAfterMs } from '../errors.ts';
import { normalize } from '../../text/normalize.ts';

/** Password hashing is deliberately slow and memory-hard, so it has limited concurrency and a bounded queue. */
export interface Passwords {
  /** @throws OVERLOADED if the queue is full. */
  hash(password: string): Promise<string>;
  /**
   * Checks a password against its stored hash. Pass null for an unknown user, which takes as long as a wrong password.
   * @throws OVERLOADED if the queue is full.
   */
  verify(password: string, storedHash: string | null): Promise<boolean>;
}

// The second option in the OWASP Password Storage Cheat Sheet: 19 MiB, 2 iterations and parallelism 1, or about 20 ms of CPU time.
// Algorithm 2 is argon2id. The package exports its name only as a const enum, which cannot be used with isolated modules.
const parameters = { algorithm: 2, memoryCost: 19_456, timeCost: 2, parallelism: 1 } as const;
const hashPattern = /^\$argon2id\$v=19\$[mtp=,0-9]{11,40}\$[A-Za-z0-9+/]{11,86}\$[A-Za-z0-9+/]{22,86}$/;

/** Bypasses the queue. Exported for the CLI, which has no gateway. */
export function hashPassword(password: string): Promise<string> {
  return hash(toCanonical(password), parameters);
}

/**
 * Checks the minimum length of a new password.
 * @throws BAD_USER_INPUT if it is too long.
 */
export function isLongEnough(password: string): boolean {
  const length = [...password].length;
  if (length > limits.passwordLengthMax) throw badUserInput(serverMessage('error.passwordTooLong', { max: limits.passwordLengthMax }));
  return length >= limits.passwordLengthMin;
}

export function createPasswords(bounds: { readonly concurrent: number; readonly waitingMax: number } = defaultBounds): Passwords {
  const semaphore = new Semaphore(bounds.concurrent);
  // Verified in place of a missing hash, so that timing does not reveal whether a user exists. It never grants access.
  let dummyHash: Promise<string> | undefined;

  function run<T>(work: () => Promise<T>): Promise<T> {
    if (semaphore.size < bounds.concurrent + bounds.waitingMax) return semaphore.run(work);
    throw apiError('OVERLOADED', serverMessage('error.tooManyLogins'), { retryAfterMs });
  }

  return {
    hash: async (password) => run(() => hashPassword(password)),
    verify: async (password, storedHash) =>
      run(async () => {
        dummyHash ??= hashPassword('the password of nobody');
        const usable = storedHash !== null && hashPattern.test(storedHash);
        const matches = await verify(usable ? storedHash : await dummyHash, toCanonical(password));
        return matches && usable;
      }),
  };
}

const defaultBounds = { concurrent: limits.passwordHashesConcurrent, waitingMax: limits.passwordHashesWaitingMax };

/** Different keyboards can produce different code points for the same password. See NIST SP 800-63B, 5.1.1.2. */
function toCanonical(password: string): string {
  return normalize(password, 'NFKC');
}
