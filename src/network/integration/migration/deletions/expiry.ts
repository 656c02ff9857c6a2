import { limits } from '../../../../config/limits.ts';
import type { UserId } from '../../../../events/ids.ts';
import { rewinds } from '../../../instance/rewinds/setting.ts';
import type { NetworkServices } from '../../../model/context.ts';
import { expiryJob } from '../../../model/jobs/expiry-job.ts';
import type { PeriodicJob } from '../../../model/jobs/job.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { isDeleted } from '../../../visibility/accounts-sql.ts';

/** Deletes the users and channels that no row has restored in time, so that erasure takes them. Posts expire like any other removal. */
export function deletionExpiry(services: Pick<NetworkServices, 'database' | 'commands' | 'clock' | 'systemStreams'>): PeriodicJob {
  const { database, commands, clock, systemStreams } = services;
  return expiryJob(clock, {
    name: 'ends of deferred deletions',
    sends: false,
    firstMs: 60_000,
    intervalMs: 600_000,
    failure: 'could not delete the users and channels that a migration can no longer restore; retrying every ten minutes',
    async selectNext() {
      const rows = await database.query<{ id: UserId; asOf: number; deferredAt: number }>({
        text: `select id, as_of::float8 as "asOf", deferred_at::float8 as "deferredAt" from ${live}.deferred_deletions
          where id = owner_id and not ${isDeleted('deferred_deletions.id')} order by deferred_at limit 1000`,
      });
      // Going back in time may have lost the row that restored an account, so the product gets the whole period to send it again.
      const rewoundAt = (rows.length > 0 && (await rewinds.read(systemStreams.log)).value.at(-1)?.time) || 0;
      return rows.map((row) => ({ ...row, due: Math.max(row.deferredAt, rewoundAt) + limits.removalUndoMs }));
    },
    expire: ({ id, asOf }) => commands.send(id, { type: 'FinishAccountDeletion', asOf }),
  });
}
