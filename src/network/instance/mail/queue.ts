import { hash } from 'node:crypto';
import type { UserId } from '../../../events/ids.ts';
import { limits } from '../../../config/limits.ts';
import type { MailServer } from '../../../config/addresses/mail-server.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import type { QueueDefinition } from '../delivery/queue.ts';
import type { Message } from './compose.ts';
import { msFromNow } from './tables.ts';
import type { AddressBook } from './recipient.ts';

export interface QueuedMail {
  readonly id: string;
  readonly userId: UserId | null;
  readonly address: string;
  readonly message: Message;
}

export function defineMailQueue({ host, port, from }: MailServer): QueueDefinition {
  return {
    name: 'mail',
    table: 'starling.mails',
    columns: 'user_id as "userId", address, message',
    deliverable: 'job.expires_at > now()',
    // Gateways may use different servers. The hash is safe to put into SQL.
    destination: `'${hash('sha256', [host, port, from].join(' '))}'::text`,
    lane: 'job.id::text',
    // Fewest attempts first, so that an email that makes the server fail is not always the probe.
    orderBy: 'job.attempts, job.expires_at',
    backoffMsMax: limits.mailBackoffMsMax,
  };
}

export async function enqueue(db: Queryable, mail: Omit<QueuedMail, 'id'>, ttlMs: number): Promise<void> {
  await db.query({
    text: `insert into starling.mails (user_id, address, message, expires_at) values ($1, $2, $3, ${msFromNow('$4')})`,
    values: [mail.userId, mail.address, JSON.stringify(mail.message), ttlMs],
  });
}

/** Records whether the mail server rejected the user's address, even if it is not confirmed yet. */
export async function markAddress(
  db: Queryable,
  addressBook: AddressBook,
  { userId, address }: QueuedMail,
  refused: boolean,
): Promise<void> {
  if (userId === null) return;
  await addressBook.markRefused(userId, address, refused);
  await db.query({
    text: `update starling.links set refused = $3 where user_id = $1 and address = $2 and refused <> $3`,
    values: [userId, address, refused],
  });
}

export async function countWaiting(db: Queryable): Promise<number> {
  const [row] = await db.query<{ count: number }>({ text: 'select count(*)::integer from starling.mails where expires_at > now()' });
  return row!.count;
}

/** Empties the queue, and returns the number of emails in it. */
export async function discardMails(db: Queryable): Promise<number> {
  return (await db.query({ text: 'delete from starling.mails returning 1' })).length;
}
