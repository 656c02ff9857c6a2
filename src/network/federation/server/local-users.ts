import { parseAccountKey, userIdOf } from '../../../events/ids.ts';
import { isLocalOnly } from '../../identity/privacy/reach.ts';
import { loadOrWait } from '../../model/read-your-writes.ts';
import type { UserRow } from '../../model/rows/user-row.ts';
import { actorUri, parseActorUri } from '../protocol/local-uris.ts';
import { contextFor, type FederatingServices } from './services.ts';
import type { NetworkServices } from '../../model/context.ts';
import { findSuspended, type SuspendedAccount } from '../../graph/relationships/suspended.ts';
import { isDeletedAccount } from '../../moderation/administration/queries.ts';

/** Returns a local user whom other servers may know about. */
export async function findFederatedUser(services: FederatingServices, name: string | undefined): Promise<UserRow | undefined> {
  const handle = parseAccountKey(name ?? '');
  const context = contextFor(services, null);
  const user = handle && (await loadOrWait(context, context.loaders.users, userIdOf(handle, services.namespace)));
  return user && !(await isLocalOnly(services, user.id)) ? user : undefined;
}

/** Like `findFederatedUser`, for a user who is suspended. */
export async function findSuspendedUser(services: NetworkServices, name: string): Promise<SuspendedAccount | undefined> {
  const handle = parseAccountKey(name);
  const user = handle && (await findSuspended(services.database, userIdOf(handle, services.namespace)));
  return user && !(await isLocalOnly(services, user.id)) ? user : undefined;
}

export async function wasDeletedUser({ database }: NetworkServices, name: string): Promise<boolean> {
  const handle = parseAccountKey(name);
  return handle !== undefined && isDeletedAccount(database, handle);
}

export function findFederatedUserByUri(services: FederatingServices, uri: string | undefined): Promise<UserRow | undefined> {
  return findFederatedUser(services, parseActorUri(services.federation.origin, uri ?? ''));
}

export const uriOfUser = (origin: string, { handle, remote }: UserRow): string => remote?.uri ?? actorUri(origin, handle);
