import { live } from './live-schema.ts';

// An account's address name is the NAME in its `NAME@HOST`. Other servers find accounts by it, so it never passes to another account once the
// site has federated. It is the handle, unless other servers may know another account by that. Then it is the first of these whose address
// the account owns: its newest unforgotten handle, its key, or its id, which no handle can equal.

const ownsAddress = (nameId: string): string =>
  `users.id = coalesce((select holder.user_id from ${live}.handles holder
    where holder.name_id = ${nameId} and holder.is_address order by holder.place desc limit 1), ${nameId})`;

/** Selects the address name of the row with the alias `users`, or the handle of a remote user. */
export const addressNameSql = `case when not users.keeps_address then users.handle else coalesce(
    (select own.handle from ${live}.handles own where own.user_id = users.id and own.handle is not null and ${ownsAddress('own.name_id')}
      order by own.place desc limit 1),
    case when ${ownsAddress('users.id')} then users.user_key else users.id::text end) end`;
