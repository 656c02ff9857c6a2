import type { GatewayServices } from '../gateway/context.ts';
import { repeat } from '../platform/repeat.ts';
import { live } from './model/live-schema.ts';
import { deleteIdleApps } from './identity/oauth/idle-apps.ts';
import { mailsState } from './instance/mail/feature.ts';
import { stateTables } from './state-tables.ts';
import type { StateTable } from './model/state-table.ts';

// No event reaches the tables that are kept beside the log. So what has expired in them, or belongs to a deleted account, is deleted here.

type Ports = Pick<GatewayServices, 'database' | 'clock' | 'logger' | 'metrics'>;

/** Returns what stops it. */
export function startRetention(ports: Ports): () => Promise<void> {
  const failure = 'what has expired, or belongs to deleted accounts, could not be deleted: it is tried every minute';
  return repeat(ports, { firstMs: 1_000, everyMs: 60_000, failure }, () => applyRetention(ports));
}

export async function applyRetention(ports: Ports): Promise<void> {
  const { database, logger, metrics } = ports;
  for (const table of stateTables) {
    const count = await deleteExpired(ports, table);
    if (table !== mailsState) continue;
    metrics.mails.inc({ outcome: 'expired' }, count);
    if (count > 0) logger.warn({ count }, 'mails were given up: the server of STARLING_MAIL did not take them in time');
  }
  await deleteIdleApps(database);

  // A backup may come before the read model is made.
  if ((await database.query({ text: `select where to_regclass('${live}.absences') is null` })).length > 0) return;
  for (const { name, onAccountDeletion } of stateTables) {
    if (typeof onAccountDeletion === 'string') continue;
    await database.query({
      text: `delete from ${name} where ${onAccountDeletion.deleteBy} in (select user_id from ${live}.absences where state <> 'suspended')`,
    });
  }
}

/** Returns the number of deleted rows. */
async function deleteExpired({ database, clock }: Ports, { name, expiry }: StateTable): Promise<number> {
  if (typeof expiry === 'string') return 0;
  const isExpired = 'timestamp' in expiry ? `${expiry.timestamp} <= now()` : `${expiry.epochMs} <= ${Math.floor(clock.now())}`;
  return (await database.query({ text: `delete from ${name} where ${isExpired} returning 1` })).length;
}
