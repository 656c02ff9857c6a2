import type { Handle } from '../../../platform/handle.ts';
import type { UserId } from '../../../events/ids.ts';
import { limits } from '../../../config/limits.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { ConfirmedAddress } from './events.ts';

// A read model that is being rebuilt contains former addresses. Wait for the end of the log before you rely on these queries.

export interface OwnedAddress extends ConfirmedAddress {
  readonly userId: UserId;
  readonly handle: Handle;
  /** 0 if the log has never had an address of this user. */
  readonly revision: number;
  /** True if the mail server rejected the last email to this address. */
  readonly refused: boolean;
  /** True if the address has belonged to the account long enough to get an undo link when it is replaced. */
  readonly isEstablished: boolean;
}

/** Many accounts can share one address. For example, a school class may use its teacher's. */
const ownersMax = 100;

/** SQL condition on a row of the outbox, aliased as `pending`: the read model has this change or a later one. */
export const isRecorded = `exists (select from ${live}.email_addresses recorded
  where recorded.user_id = pending.user_id and recorded.revision >= coalesce(pending.revision, 0))`;

/** Each user's highest revision, from the outbox or the read model. A removed address is empty. */
export const latestAddresses = `(
  select user_id, coalesce(revision, 0) as revision, address, language, floor(extract(epoch from trusted_since) * 1000)::bigint as trusted_since, refused
    from starling.addresses pending where not ${isRecorded}
  union all
  select user_id, revision, address, language, trusted_since, exists (select from starling.refused_addresses where user_id = recorded.user_id)
    from ${live}.email_addresses recorded
    where not exists (select from starling.addresses pending where pending.user_id = recorded.user_id and pending.revision > recorded.revision)
  ) latest`;

/** SQL condition on a row of `users`. */
export const isNotDeleted = `not exists (select from ${live}.absences where absences.user_id = users.id and state <> 'suspended')`;

const selectAddressesSql = `select user_id as "userId", handle, revision, address, language, refused, trusted_since::float8 as "trustedSince",
    coalesce(trusted_since <= extract(epoch from now()) * 1000 - ${limits.undoAddressAgeMs}, true) as "isEstablished"
  from ${latestAddresses} join ${live}.users on id = user_id
  where address <> '' and ${isNotDeleted}`;

export function findAddresses(db: Queryable, users: readonly UserId[]): Promise<OwnedAddress[]> {
  return db.query({ text: `${selectAddressesSql} and user_id = any($1::uuid[])`, values: [users] });
}

export async function findAddress(db: Queryable, userId: UserId): Promise<OwnedAddress | undefined> {
  return (await findAddresses(db, [userId]))[0];
}

/** Matches case-insensitively. */
export function findByAddress(db: Queryable, address: string): Promise<OwnedAddress[]> {
  return db.query({ text: `${selectAddressesSql} and lower(address) = lower($1) order by handle limit ${ownersMax}`, values: [address] });
}
