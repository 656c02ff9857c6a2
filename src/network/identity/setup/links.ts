import { hash } from 'node:crypto';
import { limits } from '../../../config/limits.ts';
import type { EventLog } from '../../../events/event-log.ts';
import type { Random } from '../../../platform/random.ts';
import type { StateTableSql } from '../../../projections/migrate-schema.ts';
import type { Database, Queryable } from '../../../projections/postgres/database.ts';
import { msFromNow } from '../../instance/mail/tables.ts';
import { appointments } from '../roles/appointments.ts';

// A link is valid only until the list of operators next changes. One append therefore both gives the role and uses up the link, along with
// the links that other gateways printed, and no crash can separate the two.

export type SetupLinkState = 'VALID' | 'USED' | 'INVALID';

interface Ports {
  readonly log: EventLog;
  readonly database: Queryable;
}

export const setupLinksTable: StateTableSql = {
  name: 'setup links',
  schema: 'starling',
  sql: `
create table if not exists starling.setup_links (
  token_hash text collate "C" primary key,
  -- The revision of the list of operators when the link was created.
  revision integer not null,
  expires_at timestamptz not null);`,
};

/** Returns the link. Its secret is in the URL fragment, so proxies do not log it. */
export async function createSetupLink({ log, database }: Ports, random: Random, publicUrl: string): Promise<string> {
  const token = Buffer.from(random.bytes(16)).toString('hex');
  const { revision } = await appointments.read(log);
  await database.query({
    text: `insert into starling.setup_links values ($1, $2, ${msFromNow('$3')})`,
    values: [hash('sha256', token), revision, limits.setupLinkMs],
  });
  return `${publicUrl}/setup#${token}`;
}

export async function revokeSetupLinks(database: Queryable): Promise<void> {
  await database.query({ text: 'delete from starling.setup_links' });
}

export async function checkSetupLink({ log, database }: Ports, token: string): Promise<SetupLinkState> {
  const [link] = await database.query<{ revision: number }>({
    text: 'select revision from starling.setup_links where token_hash = $1 and expires_at > now()',
    values: [hash('sha256', token)],
  });
  if (link === undefined) return 'INVALID';
  return link.revision === (await appointments.read(log)).revision ? 'VALID' : 'USED';
}

/** Returns undefined if another request holds the lock. Waiting requests could take the connections that `work` needs. */
export function trySetupLock<Value>(database: Database, work: () => Promise<Value>): Promise<Value | undefined> {
  return database.transaction({}, async (db) => {
    // The lock must outlast the command that creates the account.
    await db.query({ text: `set local idle_in_transaction_session_timeout = '2min'` });
    const locked = await db.query({ text: `select where pg_try_advisory_xact_lock(hashtext('starling.setup'))` });
    return locked.length > 0 ? work() : undefined;
  });
}
