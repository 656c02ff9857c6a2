import { hash } from 'node:crypto';
import type { UserId } from '../../../events/ids.ts';
import { sendCommand } from '../../../gateway/send-command.ts';
import { viewerOf } from '../../../gateway/context.ts';
import { apiError, retryAfterMs } from '../../../gateway/errors.ts';
import { limits } from '../../../config/limits.ts';
import { waitForLogTail } from '../../model/read-your-writes.ts';
import type { Context, NetworkServices } from '../../model/context.ts';
import { findLinkState, findOwner } from './queries.ts';

// An identity belongs to one account, but each account has its own actor. Gateways therefore take a lease on the identity before they
// assign it. The lease is a short-lived row among the challenges: an advisory lock would hold a pooled connection while the work waits
// for another, and a burst of sign-ups could exhaust the pool.

/** Well above the time that waiting for the read model and sending a command can take. */
const leaseMs = 60_000;
const pollMs = 100;

/**
 * Runs `work` with the identity's current owner, while no other request on any gateway can assign the identity.
 * @throws OVERLOADED
 */
export async function withIdentity<T>(
  services: NetworkServices,
  identity: string,
  work: (owner: UserId | undefined) => Promise<T>,
): Promise<T> {
  const release = await acquireLease(services, identity);
  try {
    const result = await work(await currentOwner(services, identity));
    await release();
    return result;
  } catch (error) {
    // A command that timed out may still be applied, so its lease is left to expire.
    if ((error as { extensions?: { code?: string } }).extensions?.code !== 'TIMEOUT') await release();
    throw error;
  }
}

export async function currentOwner(services: NetworkServices, identity: string): Promise<UserId | undefined> {
  await waitForLogTail(services);
  return findOwner(services.database, identity);
}

/** Call before removing a login method: the actor would count a duplicate link as a remaining method, although it cannot log in. */
export async function unlinkDuplicateIdentity(context: Context): Promise<void> {
  await waitForLogTail(context.services);
  if ((await findLinkState(context.services.database, viewerOf(context))) === 'duplicate')
    await sendCommand(context, { type: 'UnlinkIdentity' }, null);
}

async function acquireLease({ database, clock, random }: NetworkServices, identity: string): Promise<() => Promise<unknown>> {
  const values = [hash('sha256', `identity lease ${identity}`, 'buffer'), Buffer.from(random.bytes(16))];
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
