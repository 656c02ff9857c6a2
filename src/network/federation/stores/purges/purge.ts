import type { Command } from '../../../../actors/decider.ts';
import { limits } from '../../../../config/limits.ts';
import type { UserId } from '../../../../events/ids.ts';
import { hasCode } from '../../../../gateway/errors.ts';
import { sendCommand } from '../../../../gateway/send-command.ts';
import { Semaphore } from '../../../../platform/semaphore.ts';
import { plainArray } from '../../../../projections/postgres/database.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';
import { findActorsById } from '../actors/queries.ts';
import { endFollows } from '../actors/end-follows.ts';
import { emptyProfile } from '../expiry/empty-profile.ts';
import { contextFor, federationJobs, type FederatingServices } from '../../server/services.ts';
import { advancePurge, claimPurge, finishPurge, type ClaimedPurge } from './progress.ts';
import { findAccounts, findItems, forgetActivities, type Item } from './queries.ts';
import type { MessageId } from '../../../messaging/direct-messages/events.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import type { ReportId } from '../../../model/values/report-id.ts';

// A purge removes what a domain's accounts have stored here. The accounts themselves remain, so that their server can still be told about the
// follows that ended, and members' blocks of them hold. Every step is safe to repeat.

const accountsPerStep = 100;

export const jobs = federationJobs((services) => [
  {
    name: 'purge of domains',
    sends: false,
    intervalMs: 5_000,
    failure: 'could not purge a domain; retrying',
    run: (signal) => runPurges(services, signal),
  },
]);

export async function runPurges(services: FederatingServices, signal: AbortSignal): Promise<void> {
  const { database, clock, logger } = services;
  for (let purge; !signal.aborted && (purge = await claimPurge(database));) {
    await waitForLogTail(services);
    const remaining = await findAccounts(database, purge.domain, purge.lastAccount);
    while (remaining.length > 0) {
      const accounts = remaining.splice(0, accountsPerStep);
      await purgeAccounts(services, purge, accounts, signal);
      if (signal.aborted) return;
      await advancePurge(database, purge, accounts);
    }
    await finishPurge(database, purge, clock.now());
    logger.info({ domain: purge.domain }, 'purged a domain');
  }
}

async function purgeAccounts(
  services: FederatingServices,
  purge: ClaimedPurge,
  accounts: readonly UserId[],
  signal: AbortSignal,
): Promise<void> {
  const { database } = services;
  const [context, sending] = [contextFor(services, null), new Semaphore(limits.commandsTogetherMax)];
  const send = (userId: UserId, command: Command) =>
    sending.run(() => sendCommand(context, command, null, userId).catch(skipDeletedAccount));

  // Without followers, the accounts send nothing more for free.
  await endFollows(services, 'pair.other = any($1::uuid[])', [plainArray(accounts)]);
  await forgetActivities(database, accounts);
  for (let after: string | undefined = '0'; after !== undefined && !signal.aborted;) {
    const items = await findItems(database, accounts, after);
    await Promise.all(items.map((item) => send(item.userId, toCommand(item))));
    // This keeps the job from outrunning the read model.
    await waitForLogTail(services);
    await advancePurge(database, purge, []);
    after = items.at(-1)?.place;
  }
  const actors = await findActorsById(database, accounts);
  await Promise.all(actors.map((actor) => send(actor.userId, { type: 'PurgeProfile', ...emptyProfile(actor) })));
}

/** Posts expire, so that they can be fetched again. */
function toCommand({ kind, id, authorId }: Item): Command {
  if (kind === 'post') return { type: 'ExpirePost', postId: id as PostId };
  if (kind === 'message' || kind === 'message like') return { type: 'PurgeMessage', messageId: id as MessageId };
  if (kind === 'like' || kind === 'repost')
    return { type: 'PurgeReaction', postId: id as PostId, authorId: authorId!, isRepost: kind === 'repost' };
  return { type: 'PurgeReport', reportId: id as ReportId, isOpen: kind === 'open report' };
}

/** Its posts are being removed anyway. */
function skipDeletedAccount(error: unknown): void {
  if (!hasCode(error, 'UNAUTHENTICATED')) throw error;
}
