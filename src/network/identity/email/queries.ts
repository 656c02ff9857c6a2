import type { Handle } from '../../../platform/handle.ts';
import type { UserId } from '../../../events/ids.ts';
import { limits } from '../../../config/limits.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import type { Language } from '../../../i18n/text.ts';
import { live } from '../../model/live-schema.ts';
import type { Recipient } from '../../instance/mail/recipient.ts';

export interface OwnedAddress extends Recipient {
  readonly userId: UserId;
  readonly handle: Handle;
  /** True if the mail server rejected the last email to this address. */
  readonly refused: boolean;
  /** True if the address has belonged to the account long enough to get an undo link when it is replaced. */
  readonly isEstablished: boolean;
}

/** Many accounts can share one address. For example, a school class may use its teacher's. */
const ownersMax = 100;

/** An address whose `trusted_since` is null is established, whatever its age. */
const selectAddressesSql = `select user_id as "userId", handle, address, language, refused,
    coalesce(trusted_since <= now() - interval '${limits.undoAddressAgeMs} milliseconds', true) as "isEstablished"
  from starling.addresses join ${live}.users on id = user_id
  where not exists (select from ${live}.absences where absences.user_id = id and state <> 'suspended')`;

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

/** Blocks other changes to the user's address, and new links for it, until the transaction ends. */
export async function lockAddress(db: Queryable, userId: UserId): Promise<void> {
  await db.query({ text: 'select pg_advisory_xact_lock(hashtextextended($1, 0))', values: [`address ${userId}`] });
}

export async function storeAddress(db: Queryable, userId: UserId, recipient: Recipient | null): Promise<void> {
  if (recipient === null) {
    await db.query({ text: 'delete from starling.addresses where user_id = $1', values: [userId] });
    return;
  }
  await db.query({
    text: `insert into starling.addresses as former (user_id, address, language, trusted_since) values ($1, $2, $3, now())
      on conflict (user_id) do update set address = $2, language = $3, refused = false,
        trusted_since = case when former.address = $2 then former.trusted_since else now() end`,
    values: [userId, recipient.address, recipient.language],
  });
}

/** With false, the address counts as if it had just been confirmed. */
export async function setEstablished(db: Queryable, userId: UserId, isEstablished: boolean): Promise<void> {
  await db.query({
    text: 'update starling.addresses set trusted_since = case when $2 then null else now() end where user_id = $1',
    values: [userId, isEstablished],
  });
}

export async function storeLanguage(db: Queryable, userId: UserId, language: Language): Promise<void> {
  await db.query({ text: 'update starling.addresses set language = $2 where user_id = $1', values: [userId, language] });
}
