import DataLoader from 'dataloader';
import type { UserId } from '../../../../events/ids.ts';
import { requireServerKey } from '../../../../gateway/context.ts';
import { badUserInput } from '../../../../gateway/errors.ts';
import type { Context, NetworkServices } from '../../../model/context.ts';
import { loadUserAt, waitForLogTail } from '../../../model/read-your-writes.ts';
import type { UserRow } from '../../../model/rows/user-row.ts';
import { externalIdRule, parseExternalId } from '../external-id.ts';
import { findExternalIds, findExternalUser, type ExternalUser } from '../queries.ts';

export type LookupServices = Pick<NetworkServices, 'database' | 'logId' | 'logTail' | 'caughtUp'>;

/**
 * Reflects every write that was acknowledged before the call, on any gateway.
 * @throws BAD_USER_INPUT
 */
export async function findCurrentUser(services: LookupServices, externalId: string): Promise<ExternalUser | undefined> {
  if (parseExternalId(externalId) === undefined) throw badUserInput(`An external id ${externalIdRule}.`);
  await waitForLogTail(services);
  return findExternalUser(services.database, externalId);
}

export async function getUserByExternalId(context: Context, externalId: string): Promise<UserRow | null> {
  requireServerKey(context);
  const tail = await context.services.logTail();
  const user = await findCurrentUser(context.services, externalId);
  return user ? loadUserAt(context, user.userId, tail) : null;
}

export async function getExternalId(context: Context, userId: UserId): Promise<string | null> {
  return context.hasServerKey ? loadExternalId(context, userId) : null;
}

/** Checks no permission. Only the product's own code may see the result. */
export function loadExternalId({ loaders, services }: Context, userId: UserId): Promise<string | null> {
  const read = (userIds: readonly UserId[]) => findExternalIds(services.database, userIds);
  return loaders.once('external ids', () => new DataLoader(read, { cache: false })).load(userId);
}
