import type { RegisterUser } from '../accounts/commands.ts';
import { newEventId } from '../../events/ids.ts';
import type { Handle } from '../../events/ids.ts';
import type { GatewayServices } from '../../gateway/context.ts';
import { limits } from '../../limits.ts';
import type { Recipient } from '../mail/recipient.ts';

// A handle is never given again, so spam would burn good names. An application is therefore a row that holds its handle for a while, and no event.
//
//   waiting → approved → (the account is open, and the row goes)
//   waiting → refused: the handle is free, and whoever asks for it next is marked

export interface Applicant {
  readonly handle: Handle;
  readonly name: string;
  readonly reason: string;
  /** It is not confirmed. */
  readonly mailbox: Recipient | null;
  readonly command: RegisterUser;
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

/** False when another application holds the handle. */
export async function apply({ database, clock, random }: Ports, { handle, name, reason, mailbox, command }: Applicant): Promise<boolean> {
  const now = clock.now();
  const added = await database.query({
    text: `insert into starling.applications as former (handle, id, name, reason, mailbox, command, state, created_at, expires_at)
      values ($1, $2, $3, $4, $5, $6, 'waiting', $7, $8)
      on conflict (handle) do update
        set (id, name, reason, mailbox, command, state, created_at, expires_at) = ($2, $3, $4, $5, $6, 'waiting', $7, $8)
        where former.state = 'refused' or former.expires_at <= $7
      returning 1`,
    values: [handle, newEventId(random), name, reason, mailbox, command, now, now + limits.applicationMs],
  });
  return added.length > 0;
}

export async function findApplication({ database, clock }: Ports, handle: Handle): Promise<Application | undefined> {
  const text = `select ${columns} from starling.applications where handle = $1 and expires_at > $2`;
  return (await database.query<Application>({ name: 'find-application', text, values: [handle, clock.now()] }))[0];
}

/** The oldest first. One whose approval broke off is among them, to be approved again. */
export function listApplications({ database, clock }: Ports, count: number): Promise<Application[]> {
  const text = `select ${columns} from starling.applications where state <> 'refused' and expires_at > $1 order by created_at limit $2`;
  return database.query({ text, values: [clock.now(), count] });
}

/** Undefined when it has ended or was refused. From here on nobody can refuse it. */
export async function markApproved({ database, clock }: Ports, id: string): Promise<Application | undefined> {
  const text = `update starling.applications set state = 'approved' where id = $1 and state <> 'refused' and expires_at > $2 returning ${columns}`;
  return (await database.query<Application>({ text, values: [id, clock.now()] }))[0];
}

/** False when it waits no more. The command stays, since the applicant learns of the refusal by the password in it. */
export async function markRefused({ database, clock }: Ports, id: string): Promise<boolean> {
  const marked = await database.query({
    text: `update starling.applications set state = 'refused', reason = '', mailbox = null, refused_at = $2, expires_at = $3
      where id = $1 and state = 'waiting' and expires_at > $2 returning 1`,
    values: [id, clock.now(), clock.now() + limits.refusalMs],
  });
  return marked.length > 0;
}

/** False when it was gone already. */
export async function removeApplication({ database }: Ports, id: string): Promise<boolean> {
  return (await database.query({ text: 'delete from starling.applications where id = $1 returning 1', values: [id] })).length > 0;
}
