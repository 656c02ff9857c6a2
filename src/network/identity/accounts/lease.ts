import { hash } from 'node:crypto';
import { limits } from '../../../config/limits.ts';
import { apiError, hasCode, retryAfterMs } from '../../../gateway/errors.ts';
import type { NetworkServices } from '../../model/context.ts';

// An identity or an external id belongs to one account, but each account has its own actor. Gateways therefore take a lease on it before
// they assign it. The lease is a short-lived row among the challenges: an advisory lock would hold a pooled connection while the work waits
// for another, and a burst of sign-ups could exhaust the pool.

/** Well above the time that waiting for the read model and sending a command can take. */
const leaseMs = 60_000;
const pollMs = 100;

/**
 * Runs `work` while no other request on any gateway holds the named lease. `findResult` can end the wait once another holder has done the
 * work, so that a burst of requests does not have to take turns.
 * @throws OVERLOADED
 */
export async function withLease<T>(
  services: NetworkServices,
  name: string,
  work: () => Promise<T>,
  findResult?: () => Promise<T | undefined>,
): Promise<T> {
  for (let waitedMs = 0; waitedMs < limits.commandDeadlineMs; waitedMs += pollMs) {
    const release = await tryAcquire(services, name);
    if (release) return runAndRelease(work, release);
    await services.clock.sleep(pollMs);
    const result = await findResult?.();
    if (result !== undefined) return result;
  }
  throw apiError('OVERLOADED', undefined, { retryAfterMs });
}

type Release = () => Promise<unknown>;

async function tryAcquire({ database, random }: NetworkServices, name: string): Promise<Release | undefined> {
  const values = [hash('sha256', name, 'buffer'), Buffer.from(random.bytes(16))];
  const acquired = await database.query({
    text: `insert into starling.challenges as held values ($1, $2, now() + interval '${leaseMs} milliseconds', '{}')
      on conflict (key) do update set asker = $2, expires_at = excluded.expires_at where held.expires_at <= now() returning 1`,
    values,
  });
  if (acquired.length === 0) return undefined;
  // If this fails, the lease expires by itself.
  return () => database.query({ text: 'delete from starling.challenges where key = $1 and asker = $2', values }).catch(() => undefined);
}

async function runAndRelease<T>(work: () => Promise<T>, release: Release): Promise<T> {
  try {
    const result = await work();
    await release();
    return result;
  } catch (error) {
    // A command that timed out may still be applied, so its lease is left to expire.
    if (!hasCode(error, 'TIMEOUT')) await release();
    throw error;
  }
}
