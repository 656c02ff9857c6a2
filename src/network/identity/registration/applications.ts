import { hash } from 'node:crypto';
import type { Registration } from '../handles/new-account.ts';
import { newEventId } from '../../../events/ids.ts';
import type { Handle } from '../../../platform/handle.ts';
import { clientSubnet } from '../../../gateway/attempts/client-network.ts';
import type { GatewayContext, GatewayServices } from '../../../gateway/context.ts';
import { apiError } from '../../../gateway/errors.ts';
import { limits } from '../../../config/limits.ts';
import { serverMessage } from '../../../i18n/server-message.ts';
import type { Recipient } from '../../instance/mail/recipient.ts';

// A registered handle stays reserved, so spam sign-ups would use up good ones. An application is therefore not an event, but a row that reserves its
// handle temporarily.
//
//   waiting → approved: the account is created, and the row is deleted
//   waiting → refused: the handle is released, and the next application for it is flagged

export interface Applicant {
  readonly handle: Handle;
  readonly name: string;
  readonly reason: string;
  /** An unconfirmed email address. */
  readonly mailbox: Recipient | null;
  readonly command: Registration;
}

/** Times are milliseconds since the epoch. */
export interface Application extends Applicant {
  readonly id: string;
  readonly state: 'waiting' | 'approved' | 'refused';
  readonly refusedAt: number | null;
  readonly createdAt: number;
}

type Ports = Pick<GatewayServices, 'database' | 'clock' | 'random'>;

const columns = 'id, handle, name, reason, mailbox, command, state, refused_at::float8 as "refusedAt", created_at::float8 as "createdAt"';

/** `$1`: the current time. */
const isPending = `state <> 'refused' and expires_at > $1`;

/** This is only an estimate, because a slot frees up when a moderator decides an application. */
const retryAfterMs = 3_600_000;

/**
 * Returns false if another application has reserved the handle.
 * @throws RATE_LIMITED
 */
export function createApplication(
  { services, clientInfo }: GatewayContext,
  { handle, name, reason, mailbox, command }: Applicant,
): Promise<boolean> {
  const { database, clock, random, namespace } = services;
  const now = clock.now();
  const network = hash('sha256', `${namespace} ${clientSubnet(clientInfo.address)}`, 'base64url');
  return database.transaction({}, async (db) => {
    await db.query({ text: 'select pg_advisory_xact_lock(hashtextextended($1, 0))', values: [`applications ${network}`] });
    const pending = await db.query({
      text: `select from starling.applications where ${isPending} and network = $2`,
      values: [now, network],
    });
    if (pending.length >= limits.applicationsPerAddressMax)
      throw apiError('RATE_LIMITED', serverMessage('error.tooManyApplications'), { retryAfterMs });
    const added = await db.query({
      text: `insert into starling.applications as former (handle, id, name, reason, mailbox, command, state, created_at, expires_at, network)
        values ($1, $2, $3, $4, $5, $6, 'waiting', $7, $8, $9)
        on conflict (handle) do update
          set (id, name, reason, mailbox, command, state, created_at, expires_at, network) = ($2, $3, $4, $5, $6, 'waiting', $7, $8, $9)
          where former.state = 'refused' or former.expires_at <= $7
        returning 1`,
      values: [handle, newEventId(random), name, reason, mailbox, command, now, now + limits.applicationMs, network],
    });
    return added.length > 0;
  });
}

export async function findApplication({ database, clock }: Ports, handle: Handle): Promise<Application | undefined> {
  const text = `select ${columns} from starling.applications where handle = $1 and expires_at > $2`;
  return (await database.query<Application>({ name: 'find-application', text, values: [handle, clock.now()] }))[0];
}

/** Oldest first. Includes applications whose approval was interrupted, so that it can be retried. */
export function listApplications({ database, clock }: Ports, count: number, after?: string | null): Promise<Application[]> {
  return database.query({
    text: `select ${columns} from starling.applications where ${isPending} and (created_at, id) > ($3, $4) order by created_at, id limit $2`,
    values: [clock.now(), count, ...(after == null ? ['0', ''] : parseCursor(after))],
  });
}

/** The cursor holds the sort key, so it stays valid after its application has been decided. */
export function cursorOf({ createdAt, id }: Application): string {
  return `${createdAt}.${id}`;
}

function parseCursor(cursor: string): string[] {
  if (!/^\d{1,16}\.[\w-]{1,64}$/.test(cursor)) throw apiError('CURSOR_INVALID');
  return cursor.split('.');
}

export async function countApplications({ database, clock }: Ports): Promise<number> {
  const text = `select count(*)::integer as count from starling.applications where ${isPending}`;
  return (await database.query<{ count: number }>({ text, values: [clock.now()] }))[0]!.count;
}

/** The state of the application that was filed with this provider identity. A pending one takes precedence. */
export async function findApplicationState({ database, clock }: Ports, identity: string): Promise<Application['state'] | undefined> {
  const text = `select state from starling.applications where command->>'identity' = $1 and expires_at > $2 order by state = 'refused' limit 1`;
  return (await database.query<Pick<Application, 'state'>>({ text, values: [identity, clock.now()] }))[0]?.state;
}

/** Returns undefined if the application has expired or was rejected. Once marked, it can no longer be rejected. */
export async function markApproved({ database, clock }: Ports, id: string): Promise<Application | undefined> {
  const text = `update starling.applications set state = 'approved' where id = $1 and state <> 'refused' and expires_at > $2 returning ${columns}`;
  return (await database.query<Application>({ text, values: [id, clock.now()] }))[0];
}

/** Returns how many were pending. The command is retained, because its password hash lets the applicant see the rejection at login. */
export async function markRejected({ database, clock }: Ports, ids: readonly string[]): Promise<number> {
  const marked = await database.query({
    text: `update starling.applications set state = 'refused', reason = '', mailbox = null, network = null, refused_at = $2, expires_at = $3
      where id = any($1) and state = 'waiting' and expires_at > $2 returning 1`,
    values: [ids, clock.now(), clock.now() + limits.refusalMs],
  });
  return marked.length;
}

/** Returns false if it was already removed. */
export async function removeApplication({ database }: Ports, id: string): Promise<boolean> {
  return (await database.query({ text: 'delete from starling.applications where id = $1 returning 1', values: [id] })).length > 0;
}

/** Withdraws the pending applications of a provider identity that has obtained an account in another way. */
export async function removeApplicationsByIdentity({ database }: Ports, identity: string): Promise<void> {
  await database.query({
    text: `delete from starling.applications where command->>'identity' = $1 and state = 'waiting'`,
    values: [identity],
  });
}
