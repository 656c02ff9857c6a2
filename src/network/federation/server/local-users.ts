import { parseAccountKey, userIdOf, type UserId } from '../../../events/ids.ts';
import { isLocalOnly } from '../../identity/privacy/reach.ts';
import { loadOrWait } from '../../model/read-your-writes.ts';
import { keyOf, type UserRow } from '../../model/rows/user-row.ts';
import { actorUri, parseActorUri } from '../protocol/local-uris.ts';
import { contextFor, type FederatingServices } from './services.ts';
import type { NetworkServices } from '../../model/context.ts';
import { findSuspended, type SuspendedAccount } from '../../graph/relationships/suspended.ts';
import { readAddressedAccount } from './address-names.ts';
import type { AccountKey } from '../../../platform/handle.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';

// A `key` here is what follows `/users/` in a URI, and may be invalid.

/** The id that the account with this key would have. */
export function idOfKey({ namespace }: Pick<NetworkServices, 'namespace'>, key: string | undefined): UserId | undefined {
  const parsed = parseAccountKey(key ?? '');
  return parsed && userIdOf(parsed, namespace);
}

/** The key of an account in any state. */
export async function readKey(db: Queryable, id: UserId): Promise<AccountKey | undefined> {
  return (await db.query<{ key: AccountKey }>({ text: `select user_key as key from ${live}.users where id = $1`, values: [id] }))[0]?.key;
}

/** Returns a local user whom other servers may know about. */
export async function findFederatedUser(services: FederatingServices, key: string | undefined): Promise<UserRow | undefined> {
  const [id, context] = [idOfKey(services, key), contextFor(services, null)];
  const user = id && (await loadOrWait(context, context.loaders.users, id));
  return user && !(await isLocalOnly(services, user.id)) ? user : undefined;
}

/** Like `findFederatedUser`, for a user who is suspended. */
export async function findSuspendedUser(services: NetworkServices, key: string): Promise<SuspendedAccount | undefined> {
  const id = idOfKey(services, key);
  const user = id && (await findSuspended(services.database, id));
  return user && !(await isLocalOnly(services, user.id)) ? user : undefined;
}

export async function wasDeletedUser(services: NetworkServices, key: string): Promise<boolean> {
  const id = idOfKey(services, key);
  return id !== undefined && (await readAddressedAccount(services, id))?.isDeleted === true;
}

export function findFederatedUserByUri(services: FederatingServices, uri: string | undefined): Promise<UserRow | undefined> {
  return findFederatedUser(services, parseActorUri(services.federation.origin, uri ?? ''));
}

export const uriOfUser = (origin: string, user: UserRow): string => user.remote?.uri ?? actorUri(origin, keyOf(user));
