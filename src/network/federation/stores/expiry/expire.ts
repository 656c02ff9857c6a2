import { limits } from '../../../../config/limits.ts';
import { hasCode } from '../../../../gateway/errors.ts';
import { sendCommand } from '../../../../gateway/send-command.ts';
import { Semaphore } from '../../../../platform/semaphore.ts';
import type { Queryable } from '../../../../projections/postgres/database.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';
import { findActorById } from '../actors/queries.ts';
import { contextFor, federationJobs, type FederatingServices } from '../../server/services.ts';
import { scanOldPosts, scanProfiles, type Scanned } from './queries.ts';
import { emptyProfile } from './empty-profile.ts';

const dayMs = 24 * 3_600_000;

export const jobs = federationJobs((services, { remoteContentDays }) => [
  {
    name: 'expiry of remote content',
    sends: false,
    firstMs: 600_000,
    intervalMs: dayMs / 4,
    failure: 'could not expire remote content; retrying in six hours',
    run: (signal) => expireRemoteContent(services, services.clock.now() - remoteContentDays * dayMs, signal),
  },
]);

/** Deletes the unreferenced posts and profiles that arrived before `cutoff`. It is safe to interrupt, and to run on several nodes at once. */
export async function expireRemoteContent(services: FederatingServices, cutoff: number, signal: AbortSignal): Promise<void> {
  const sending = new Semaphore(limits.commandsTogetherMax);

  async function forEachDue<Row extends Scanned>(
    scan: (db: Queryable, cutoff: number, after: string) => Promise<readonly Row[]>,
    expire: (row: Row) => Promise<unknown>,
  ): Promise<void> {
    for (let after: string | undefined = '0'; after !== undefined && !signal.aborted;) {
      // This includes the latest reactions, and keeps the job from outrunning the read model.
      await waitForLogTail(services);
      const rows = await scan(services.database, cutoff, after);
      await Promise.all(rows.filter(({ isDue }) => isDue).map((row) => sending.run(() => expire(row).catch(skipAccount))));
      after = rows.at(-1)?.place;
    }
  }

  await forEachDue(scanOldPosts, ({ userId, postId }) => sendCommand(contextFor(services, userId), { type: 'ExpirePost', postId }, null));
  await forEachDue(scanProfiles, (row) => expireProfile(services, row));
}

async function expireProfile(services: FederatingServices, { userId }: Scanned): Promise<void> {
  const found = await findActorById(services.database, userId);
  if (found)
    await sendCommand(contextFor(services, userId), { type: 'StoreRemoteActor', handle: found.handle, ...emptyProfile(found) }, null);
}

/** One deleted or busy account must not end the run. */
function skipAccount(error: unknown): void {
  if (!hasCode(error, 'UNAUTHENTICATED') && !hasCode(error, 'RATE_LIMITED')) throw error;
}
