import type { UserId } from '../../../events/ids.ts';
import type { Position } from '../../../events/position.ts';
import type { Database, Queryable } from '../../../projections/postgres/database.ts';
import { nearestLanguage } from '../../instance/mail/recipient.ts';
import { live } from '../../model/sql/live-schema.ts';
import { recordOrDefer, type OutboxPorts } from '../../model/outbox-relay.ts';
import type { UnrecordedRows } from '../../model/unrecorded-rows/unrecorded-rows.ts';
import type { ConfirmedAddress } from './events.ts';
import { findAddress, isNotDeleted, isRecorded, latestAddresses } from './queries.ts';

// An address must change atomically with its links and notices. Otherwise, a crash could replace it without sending the undo link. The
// change is therefore a row of `starling.addresses` first (see `outbox-relay.ts`), which is deleted once the read model has its event.
//
// A row without a revision is a user's first address, or is from version 0.2.0. It gets revision 1 just before it is recorded, and is
// ignored if the log already has an address of that user. From then on, a removal is a row with an empty address.

type StoredAddress = ConfirmedAddress & { readonly refused: boolean };

const removed: StoredAddress = { address: '', language: 'en', trustedSince: null, refused: false };

/** Blocks other changes to the user's address, and new links for it, until the transaction ends. */
export async function lockAddress(db: Queryable, userId: UserId): Promise<void> {
  await db.query({ text: 'select pg_advisory_xact_lock(hashtextextended($1, 0))', values: [`address ${userId}`] });
}

/** Null removes the address. The caller waits for the end of the log, takes `lockAddress`, and calls `recordAddress` after the commit. */
export async function storeAddress(db: Queryable, userId: UserId, stored: StoredAddress | null): Promise<void> {
  const [latest] = await db.query<{ revision: number; address: string }>({
    text: `select revision, address from ${latestAddresses} where user_id = $1`,
    values: [userId],
  });
  if (stored === null && !latest?.address) return;
  const revision = latest?.revision ? latest.revision + 1 : null;
  if (stored === null && revision === null) {
    await db.query({ text: 'delete from starling.addresses where user_id = $1', values: [userId] });
    return;
  }
  const { address, language, trustedSince, refused } = stored ?? removed;
  await db.query({
    text: `insert into starling.addresses (user_id, revision, address, language, trusted_since, refused) values ($1, $2, $3, $4, $5, $6)
      on conflict (user_id) do update set revision = $2, address = $3, language = $4, trusted_since = $5, refused = $6`,
    values: [userId, revision, address, language, trustedSince === null ? null : new Date(trustedSince), refused],
  });
}

/** Records the user's pending change, if there is one. */
export function recordAddress(ports: OutboxPorts, userId: UserId): Promise<void> {
  return recordOrDefer(ports, async () => {
    const position = await sendPending(ports, userId);
    if (position && (await ports.outboxRelay.waitFor(position))) await deleteRecordedAddresses(ports.database, userId);
  });
}

export const unrecordedAddresses: UnrecordedRows<OutboxPorts> = {
  description: 'email addresses',
  selectKeys: 'select user_id as key from starling.addresses',
  record: async (ports, userId) => void (await sendPending(ports, userId as UserId)),
  clear: `delete from starling.addresses pending where user_id = any($1)
    and (${isRecorded} or not exists (select from ${live}.users where id = pending.user_id and ${isNotDeleted}))`,
};

export async function deleteRecordedAddresses(db: Queryable, userId: UserId | null = null): Promise<void> {
  await db.query({
    text: `delete from starling.addresses pending where ($1::uuid is null or user_id = $1) and ${isRecorded}`,
    values: [userId],
  });
}

/** Notes whether the mail server rejected `address`, unless the user has replaced it since. */
export function markRefused(database: Database, userId: UserId, address: string, refused: boolean): Promise<void> {
  return database.transaction({}, async (db) => {
    await lockAddress(db, userId);
    const current = await findAddress(db, userId);
    if (current?.address !== address || current.refused === refused) return;
    await db.query({ text: 'update starling.addresses set refused = $2 where user_id = $1', values: [userId, refused] });
    await storeRefusal(db, userId, refused);
  });
}

async function sendPending({ database, outboxRelay }: OutboxPorts, userId: UserId): Promise<Position | undefined> {
  const pending = await database.transaction({}, async (db) => {
    await lockAddress(db, userId);
    const [row] = await db.query<StoredAddress & { revision: number }>({
      text: `update starling.addresses pending set revision = coalesce(revision, 1)
        where user_id = $1 and not ${isRecorded}
        returning revision, address, language, refused, floor(extract(epoch from trusted_since) * 1000)::float8 as "trustedSince"`,
      values: [userId],
    });
    if (row) await storeRefusal(db, userId, row.refused);
    return row;
  });
  if (pending === undefined) return undefined;
  const { revision, address, trustedSince } = pending;
  const language = nearestLanguage(pending.language);
  return outboxRelay.send(userId, { type: 'RecordEmailAddress', revision, address, language, trustedSince, byOperator: true });
}

async function storeRefusal(db: Queryable, userId: UserId, refused: boolean): Promise<void> {
  const text = refused
    ? 'insert into starling.refused_addresses values ($1) on conflict do nothing'
    : 'delete from starling.refused_addresses where user_id = $1';
  await db.query({ text, values: [userId] });
}
