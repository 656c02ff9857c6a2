import type { GatewayServices } from '../gateway/context.ts';
import { live } from './model/sql/live-schema.ts';
import { deleteIdleApps } from './identity/oauth/idle-apps.ts';
import { deleteRecordedAddresses } from './identity/email/outbox.ts';
import { deleteRecordedInvitations } from './identity/registration/invitations/outbox.ts';
import { mailsState } from './instance/mail/feature.ts';
import { stateTables } from './state-tables.ts';
import type { StateTable } from './model/declarations/state-table.ts';
import type { PeriodicJob } from './model/jobs/job.ts';
import { correctFutureTimes } from './future-times.ts';

// Events do not update state tables, so this job deletes their expired rows and the rows of deleted accounts.

const selectDeletedUserIds = `select user_id from ${live}.absences where state <> 'suspended'`;

type Ports = Pick<GatewayServices, 'database' | 'clock' | 'logger' | 'metrics'>;

export function retentionJob(ports: Ports): PeriodicJob {
  const failure = 'could not delete expired data and data of deleted accounts; retrying every minute';
  return { name: 'retention', sends: false, firstMs: 1_000, intervalMs: 60_000, failure, run: () => applyRetention(ports) };
}

/** A table that fails does not stop the others. The first error is thrown at the end. */
export async function applyRetention(ports: Ports): Promise<void> {
  const { database } = ports;
  // This comes first, so that an outage fails once instead of for every table. A backup can run this before the read model exists.
  const hasReadModel = (await database.query({ text: `select where to_regclass('${live}.absences') is not null` })).length > 0;
  const steps = [
    ...stateTables.flatMap((table) => [() => correctTimes(ports, table), () => expire(ports, table)]),
    () => deleteIdleApps(database),
    ...(hasReadModel ? [() => deleteRecordedAddresses(database), () => deleteRecordedInvitations(database)] : []),
    ...(hasReadModel ? stateTables.map((table) => () => deleteRowsOfDeletedAccounts(ports, table)) : []),
  ];
  const errors: unknown[] = [];
  for (const step of steps) await step().catch((error: unknown) => errors.push(error));
  if (errors.length > 0) throw errors[0];
}

async function correctTimes({ database, logger }: Ports, table: StateTable): Promise<void> {
  const count = await correctFutureTimes(database, table);
  if (count > 0) logger.warn({ table: table.name, count }, "corrected times that were written while PostgreSQL's clock was ahead");
}

async function expire(ports: Ports, table: StateTable): Promise<void> {
  const count = await deleteExpired(ports, table);
  if (table !== mailsState) return;
  ports.metrics.mails.inc({ outcome: 'expired' }, count);
  if (count > 0) ports.logger.warn({ count }, 'dropped emails that expired before the mail server (STARLING_MAIL) accepted them');
}

async function deleteRowsOfDeletedAccounts({ database }: Ports, { name, onAccountDeletion }: StateTable): Promise<void> {
  if (typeof onAccountDeletion === 'string') return;
  await database.query({ text: `delete from ${name} where ${onAccountDeletion.deleteBy} in (${selectDeletedUserIds})` });
}

/** Returns the number of deleted rows. */
async function deleteExpired({ database, clock }: Ports, { name, expiry }: StateTable): Promise<number> {
  if (typeof expiry === 'string') return 0;
  const isExpired = 'timestamp' in expiry ? `${expiry.timestamp} <= now()` : `${expiry.epochMs} <= ${Math.floor(clock.now())}`;
  return (await database.query({ text: `delete from ${name} where ${isExpired} returning 1` })).length;
}
