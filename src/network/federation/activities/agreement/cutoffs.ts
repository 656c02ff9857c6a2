import { hasCode } from '../../../../gateway/errors.ts';
import { sendCommand } from '../../../../gateway/send-command.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';
import { enqueueTasks } from '../../delivery/tasks/task.ts';
import { hostOf } from '../../protocol/document.ts';
import { coveredFrom } from '../../protocol/vocabulary/cutoffs.ts';
import { contextFor, type FederatingServices } from '../../server/services.ts';
import { findDueAuthors, listDatedPosts, markChecked, type DueAuthor } from '../../stores/cutoffs/queries.ts';
import { syncPostTask } from '../fetches/tasks.ts';

/**
 * Ends the stored posts that their author's cutoffs have come to cover, so that no read has to check a cutoff. A post that followers may still
 * read is fetched again, and is then stored for them. It is safe to interrupt, and to run on several nodes at once.
 */
export async function enforceCutoffs(services: FederatingServices, now: number, signal: AbortSignal): Promise<void> {
  for (const author of await findDueAuthors(services.database, now))
    await checkPosts(services, author, now, signal).catch((error: unknown) => {
      const isDeleted = hasCode(error, 'UNAUTHENTICATED');
      if (!isDeleted) throw error;
    });
}

async function checkPosts(services: FederatingServices, author: DueAuthor, now: number, signal: AbortSignal): Promise<void> {
  const { userId, cutoffs } = author;
  let nextAt = Infinity;
  for (const { postId, uri, publishedAt, isRestricted } of await listDatedPosts(services.database, userId)) {
    if (signal.aborted) return;
    const hiddenAt = coveredFrom(cutoffs.hidden, publishedAt);
    const endsAt = isRestricted ? hiddenAt : Math.min(hiddenAt, coveredFrom(cutoffs.followersOnly, publishedAt));
    if (endsAt > now) {
      nextAt = Math.min(nextAt, endsAt);
      continue;
    }
    await sendCommand(contextFor(services, userId), { type: 'ExpirePost', postId }, null);
    if (hiddenAt <= now) continue;
    await waitForLogTail(services);
    // These tasks have their own lane, and the delay exempts them from the limit for one host.
    await enqueueTasks(services, syncPostTask, [{ input: uri, host: `cutoffs of ${hostOf(uri)}`, userId, delayMs: 0 }]);
  }
  await markChecked(services.database, author, nextAt);
}
