import type { UserId } from '../../../events/ids.ts';
import { sendCommand } from '../../../gateway/send-command.ts';
import { viewerOf } from '../../../gateway/context.ts';
import { waitForLogTail } from '../../model/read-your-writes.ts';
import type { Context, NetworkServices } from '../../model/context.ts';
import { withLease } from '../accounts/lease.ts';
import { findLinkState, findOwner } from './queries.ts';

/**
 * Runs `work` with the identity's current owner, while no other request on any gateway can assign the identity. It belongs to one account,
 * but each account has its own actor.
 * @throws OVERLOADED
 */
export function withIdentity<T>(services: NetworkServices, identity: string, work: (owner: UserId | undefined) => Promise<T>): Promise<T> {
  return withLease(services, `identity lease ${identity}`, async () => work(await currentOwner(services, identity)));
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
