import { serverMessage } from '../../i18n/server-message.ts';
import { Semaphore } from '../../platform/semaphore.ts';
import { apiError, retryAfterMs } from '../errors.ts';
import { shareOf, type Siblings } from '../siblings.ts';
import { clientSubnet } from './client-network.ts';

/** Concurrent logins per IP address and node. Below `limits.logInAttemptsPerHandleMax`, but enough to saturate password hashing. */
const concurrentPerAddress = 4;

/** Running and queued logins per IP address. Further clients must retry later. */
const loginsPerAddressMax = 500;

export function createLoginQueue(siblings?: Siblings): <T>(address: string, logIn: () => Promise<T>) => Promise<T> {
  const semaphores = new Map<string, Semaphore>();
  return async (address, logIn) => {
    const subnet = clientSubnet(address);
    const semaphore = semaphores.get(subnet) ?? new Semaphore(shareOf(concurrentPerAddress, siblings));
    if (semaphore.size >= shareOf(loginsPerAddressMax, siblings))
      throw apiError('OVERLOADED', serverMessage('error.tooManyLogins'), { retryAfterMs });
    semaphores.set(subnet, semaphore);
    try {
      return await semaphore.run(logIn);
    } finally {
      if (semaphore.size === 0) semaphores.delete(subnet);
    }
  };
}
