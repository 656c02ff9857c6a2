import type { GatewayServices } from '../gateway/context.ts';
import { repeat } from '../repeat.ts';
import { live } from './live-schema.ts';

// No event reaches the tables that are kept beside the log. So what has expired in them, or belongs to a deleted account, is deleted here.

/** Each has a column `user_id`. */
const ofUsers = ['addresses', 'links', 'mails', 'read_marks', 'conversation_marks', 'standing_marks', 'app_notes'];

/** `$1`: milliseconds since the epoch. */
const expired = `with
  invitations as (delete from starling.invitations where expires_at <= $1),
  applications as (delete from starling.applications where expires_at <= $1),
  passes as (delete from starling.passes where until <= now()),
  looks as (delete from starling.case_looks where until <= now()),
  links as (delete from starling.links where expires_at <= now()),
  counts as (delete from starling.mail_counts where expires_at <= now())
  delete from starling.mails where expires_at <= now() returning 1`;

type Ports = Pick<GatewayServices, 'database' | 'clock' | 'logger' | 'metrics'>;

/** Returns what stops it. */
export function sweepLeftovers(ports: Ports): () => Promise<void> {
  const failure = 'what has expired, or belongs to deleted accounts, could not be deleted: it is tried every minute';
  return repeat(ports, { firstMs: 1_000, everyMs: 60_000, failure }, () => deleteLeftovers(ports));
}

export async function deleteLeftovers({ database, clock, logger, metrics }: Ports): Promise<void> {
  const { length: count } = await database.query({ text: expired, values: [Math.floor(clock.now())] });
  metrics.mails.inc({ outcome: 'expired' }, count);
  if (count > 0) logger.warn({ count }, 'mails were given up: the server of STARLING_MAIL did not take them in time');

  // A backup may come before the read model is made.
  if ((await database.query({ text: `select where to_regclass('${live}.absences') is null` })).length > 0) return;
  for (const table of ofUsers)
    await database.query({
      text: `delete from starling.${table} where user_id in (select user_id from ${live}.absences where state <> 'suspended')`,
    });
}
