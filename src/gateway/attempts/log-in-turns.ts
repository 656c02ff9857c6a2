import { Semaphore } from '../../platform/semaphore.ts';
import { apiError, retryAfterMs } from '../errors.ts';
import { shareOf } from '../siblings.ts';
import type { Siblings } from '../siblings.ts';
import { networkOf } from './client-network.ts';

/** Log-ins of one address that a node runs at the same time: fewer than `limits.logInAttemptsPerHandleMax`, and enough to keep the hashing busy. */
const concurrentPerAddress = 4;

/** Log-ins of one address that run or wait: beyond it, a client waits better by itself. */
const logInsPerAddressMax = 500;

export function createTurns(siblings?: Siblings): <T>(address: string, logIn: () => Promise<T>) => Promise<T> {
  const lines = new Map<string, Semaphore>();
  return async (address, logIn) => {
    const network = networkOf(address);
    const line = lines.get(network) ?? new Semaphore(shareOf(concurrentPerAddress, siblings));
    if (line.size >= shareOf(logInsPerAddressMax, siblings))
      throw apiError('OVERLOADED', 'Too many are logging in at the moment. Try again.', { retryAfterMs });
    lines.set(network, line);
    try {
      return await line.run(logIn);
    } finally {
      if (line.size === 0) lines.delete(network);
    }
  };
}
