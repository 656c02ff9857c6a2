import { live } from './live-schema.ts';

// An account's address name is the NAME in its `NAME@HOST`. Other servers find accounts by it, so it never passes to another account once the
// site has federated. It is the handle, unless other servers may know another account by that. Then it is the newest unforgotten handle
// whose address the account owns, or else its generated key, or else its id, which no handle can equal.

/** Orders one account's rows of `handles`. The row of its key is added together with that of its second handle. */
export const newestFirst = (row: string): string => `${row}.place desc, ${row}.name_id = ${row}.user_id`;

const ownsAddress = (nameId: string): string =>
  `users.id = coalesce((select holder.user_id from ${live}.handles holder
    where holder.name_id = ${nameId} and holder.is_address order by holder.place desc limit 1), ${nameId})`;

/** Selects the address name of the row with the alias `users`, or the handle of a remote user. */
export const addressNameSql = `case when not users.keeps_address then users.handle else coalesce(
    (select own.handle from ${live}.handles own where own.user_id = users.id and own.handle is not null and ${ownsAddress('own.name_id')}
      order by ${newestFirst('own')} limit 1),
    case when exists (select from ${live}.handles where name_id = users.id) then users.id::text else users.user_key end) end`;
