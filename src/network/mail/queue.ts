import type { UserId } from '../../events/ids.ts';
import type { Session } from '../../projections/postgres/database.ts';
import type { Message } from './letter.ts';
import { inMs } from './tables.ts';

export interface QueuedMail {
  readonly id: string;
  readonly userId: UserId | null;
  readonly address: string;
  readonly message: Message;
  /** With the one that begins now. */
  readonly attempts: number;
}

export async function enqueue(session: Session, mail: Omit<QueuedMail, 'id' | 'attempts'>, goodForMs: number): Promise<void> {
  await session.query({
    text: `insert into starling.mails (user_id, address, message, expires_at) values ($1, $2, $3, ${inMs('$4')})`,
    values: [mail.userId, mail.address, JSON.stringify(mail.message), goodForMs],
  });
}

/** The most urgent mail that is due. Nobody else gets it for `leaseMs`. */
export async function leaseNext(session: Session, leaseMs: number): Promise<QueuedMail | undefined> {
  const [mail] = await session.query<QueuedMail>({
    text: `update starling.mails set attempts = attempts + 1, due_at = ${inMs('$1')} where id = (
        select id from starling.mails where due_at <= now() and expires_at > now() order by expires_at limit 1 for update skip locked)
      returning id, user_id as "userId", address, message, attempts`,
    values: [leaseMs],
  });
  return mail;
}

export async function postpone(session: Session, { id }: QueuedMail, ms: number): Promise<void> {
  await session.query({ text: `update starling.mails set due_at = ${inMs('$2')} where id = $1`, values: [id, ms] });
}

/** Takes the mail out of the queue, and notes for its user whether the address was refused, also one that is not confirmed yet. */
export async function finish(session: Session, { id, userId, address }: QueuedMail, refused: boolean): Promise<void> {
  for (const table of ['addresses', 'links'])
    await session.query({
      text: `update starling.${table} set refused = $3 where user_id = $1 and address = $2 and refused <> $3`,
      values: [userId, address, refused],
    });
  await session.query({ text: 'delete from starling.mails where id = $1', values: [id] });
}

export async function readBacklog(session: Session): Promise<{ waiting: number; nextInMs: number | null }> {
  const [backlog] = await session.query<{ waiting: number; nextInMs: number | null }>({
    text: `select count(*)::integer as waiting, extract(epoch from min(due_at) - now())::float8 * 1000 as "nextInMs"
      from starling.mails where expires_at > now()`,
  });
  return backlog!;
}
