import { hash } from 'node:crypto';
import { limits } from '../../../config/limits.ts';
import { apiError, hasCode, retryAfterMs } from '../../../gateway/errors.ts';
import type { NetworkServices } from '../../model/context.ts';

// A lease is a short-lived row among the challenges. An advisory lock would hold a pooled connection while the work waits for another, and
// a burst of requests could exhaust the pool.

/** Well above the time that waiting for the read model and sending a command can take. */
const leaseMs = 60_000;
const pollMs = 100;

/**
 * Runs `work` while no other request on any gateway holds the lease of that name. Use it for a check and a command that no single actor can
 * decide together.
 * @throws OVERLOADED
 */
export async function withLease<T>(services: NetworkServices, name: string, work: () => Promise<T>): Promise<T> {
  const release = await acquireLease(services, name);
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

async function acquireLease({ database, clock, random }: NetworkServices, name: string): Promise<() => Promise<unknown>> {
  const values = [hash('sha256', name, 'buffer'), Buffer.from(random.bytes(16))];
  // If this fails, the lease expires by itself.
  const release = () =>
    database.query({ text: 'delete from starling.challenges where key = $1 and asker = $2', values }).catch(() => undefined);
  for (let waitedMs = 0; waitedMs < limits.commandDeadlineMs; waitedMs += pollMs) {
    const acquired = await database.query({
      text: `insert into starling.challenges as held values ($1, $2, now() + interval '${leaseMs} milliseconds', '{}')
        on conflict (key) do update set asker = $2, expires_at = excluded.expires_at where held.expires_at <= now() returning 1`,
      values,
    });
    if (acquired.length > 0) return release;
    await clock.sleep(pollMs);
  }
  throw apiError('OVERLOADED', undefined, { retryAfterMs });
}
