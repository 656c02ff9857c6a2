import { nameIdOf, parseUserId, type UserId } from '../../../events/ids.ts';
import type { Context, NetworkServices } from '../../model/context.ts';
import { readAddressHolder } from '../../model/handle-holders.ts';
import { parseHandleInput } from '../../model/lookups.ts';
import { profileUrl, type UserRow } from '../../model/rows/user-row.ts';
import { live } from '../../model/sql/live-schema.ts';
import { isDeleted } from '../../visibility/accounts-sql.ts';
import { addressNameSql } from '../../model/sql/address-name.ts';

// `addressNameSql` defines address names.

type Services = Pick<NetworkServices, 'database'>;

/** A local account in any state. */
export interface AddressedAccount extends Pick<UserRow, 'id' | 'handle' | 'key'> {
  readonly addressName: string;
  readonly isDeleted?: boolean;
}

export async function readAddressedAccount({ database }: Services, id: UserId): Promise<AddressedAccount | undefined> {
  const [account] = await database.query<AddressedAccount>({
    name: 'addressed account',
    text: `select id, handle, user_key as key, ${addressNameSql} as "addressName", ${isDeleted('users.id')} as "isDeleted"
      from ${live}.users where id = $1 and host is null`,
    values: [id],
  });
  return account;
}

export async function findAddressName(services: Services, { id, handle, keepsAddress }: UserRow): Promise<string> {
  return keepsAddress ? (await readAddressedAccount(services, id))!.addressName : handle;
}

/** The account that `NAME@HOST` means on other servers. A forgotten name means nobody. */
export async function findAddressOwner(context: Context, name: string): Promise<AddressedAccount | undefined> {
  const { services, loaders } = context;
  const [handle, id] = [parseHandleInput(name), parseUserId(name)];
  if (handle === undefined) return id && readAddressedAccount(services, id);
  await services.hydration.attachCache(loaders);
  const nameId = nameIdOf(handle, services.namespace);
  const user = await loaders.shownUser(nameId);
  if (user?.handle === handle && !user.keepsAddress) return { ...user, addressName: handle };
  const holderId = await readAddressHolder(services.database, nameId);
  return holderId && readAddressedAccount(services, holderId);
}

/** Redirects to the profile, whatever its handle is. */
export const permanentProfileUrl = (origin: string, { id }: Pick<UserRow, 'id'>): string => `${origin}/@${id}`;

/** The page to which other servers link. Some derive an address from its path, so that must not name another actor. */
export const federatedProfileUrl = (origin: string, user: UserRow): string =>
  (user.keepsAddress ? permanentProfileUrl : profileUrl)(origin, user);
