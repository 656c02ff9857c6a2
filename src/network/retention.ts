import type { GatewayServices } from '../gateway/context.ts';
import { live } from './model/live-schema.ts';
import { deleteIdleApps } from './identity/oauth/idle-apps.ts';
import { deleteRecordedAddresses } from './identity/email/outbox.ts';
import { deleteRecordedInvitations } from './identity/registration/invitations/outbox.ts';
import { mailsState } from './instance/mail/feature.ts';
import { stateTables } from './state-tables.ts';
import type { StateTable } from './model/state-table.ts';
import type { PeriodicJob } from './model/jobs/job.ts';

// Events do not update state tables, so this job deletes their expired rows and the rows of deleted accounts.

const selectDeletedUserIds = `select user_id from ${live}.absences where state <> 'suspended'`;

type Ports = Pick<GatewayServices, 'database' | 'clock' | 'logger' | 'metrics'>;

export function retentionJob(ports: Ports): PeriodicJob {
  const failure = 'could not delete expired data and data of deleted accounts; retrying every minute';
  return { name: 'retention', sends: false, firstMs: 1_000, intervalMs: 60_000, failure, run: () => applyRetention(ports) };
}

export async function applyRetention(ports: Ports): Promise<void> {
  const { database, logger, metrics } = ports;
  for (const table of stateTables) {
    const count = await deleteExpired(ports, table);
    if (table !== mailsState) continue;
    metrics.mails.inc({ outcome: 'expired' }, count);
    if (count > 0) logger.warn({ count }, 'dropped emails that expired before the mail server (STARLING_MAIL) accepted them');
  }
  await deleteIdleApps(database);

  // A backup can run this before the read model exists.
  if ((await database.query({ text: `select where to_regclass('${live}.absences') is null` })).length > 0) return;
  await deleteRecordedAddresses(database);
  await deleteRecordedInvitations(database);
  for (const { name, onAccountDeletion } of stateTables) {
    if (typeof onAccountDeletion === 'string') continue;
    await database.query({
      text: `delete from ${name} where ${onAccountDeletion.deleteBy} in (${selectDeletedUserIds})`,
    });
  }
}

/** Returns the number of deleted rows. */
async function deleteExpired({ database, clock }: Ports, { name, expiry }: StateTable): Promise<number> {
  if (typeof expiry === 'string') return 0;
  const isExpired = 'timestamp' in expiry ? `${expiry.timestamp} <= now()` : `${expiry.epochMs} <= ${Math.floor(clock.now())}`;
  return (await database.query({ text: `delete from ${name} where ${isExpired} returning 1` })).length;
}
