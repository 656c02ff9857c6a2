import type { UserId } from '../../../events/ids.ts';
import { hasCode } from '../../../gateway/errors.ts';
import type { Context, NetworkServices } from '../../model/context.ts';
import { waitForAtLeast, waitForLogTail } from '../../model/read-your-writes.ts';
import { selectUpcoming, selectById, type ScheduledPost } from './queries.ts';
import { publishScheduledPost } from './service/publish.ts';

/** Each round looks this far ahead, so only a post that is scheduled on shorter notice can be late. */
export const intervalMs = 5_000;
const retryMs = 10_000;
const rateLimitedRetryMs = 60_000;

/** Publishes posts when they are due. Every gateway runs one: see `commands.ts` for why that is safe. */
export class Publisher {
  readonly #services: NetworkServices;
  /** When to retry each author whose last attempt failed. Their posts must not hold up everyone else's. */
  readonly #retryAt = new Map<UserId, number>();

  constructor(services: NetworkServices) {
    this.#services = services;
  }

  /** Publishes one batch, and returns the milliseconds until the next is due. */
  async publishDue(now: number, signal?: AbortSignal): Promise<number> {
    for (const [author, time] of this.#retryAt) if (time <= now) this.#retryAt.delete(author);
    const upcoming = await selectUpcoming(this.#services.database, now + intervalMs, [...this.#retryAt.keys()]);
    if (upcoming[0] === undefined) return intervalMs;
    const due = upcoming.filter(({ scheduledAt }) => scheduledAt <= now);
    if (due.length === 0) return upcoming[0].scheduledAt - now;
    const byAuthor = Map.groupBy(due, ({ authorId }) => authorId);
    await Promise.all([...byAuthor].map(([author, posts]) => this.#publishInOrder(author, posts, now, signal)));
    // The next round would otherwise read the same rows.
    await waitForLogTail(this.#services);
    return 0;
  }

  async #publishInOrder(author: UserId, posts: readonly ScheduledPost[], now: number, signal?: AbortSignal): Promise<void> {
    const context = contextOf(this.#services, author);
    try {
      // After a restart, the read model may not know about a recent block or deletion yet.
      await waitForAtLeast(context, ['network'], await this.#services.logTail());
      for (const { id, revision } of posts) {
        // The author may have made their account private in those commits.
        const post = await selectById(this.#services.database, author, id);
        if (post?.revision === revision && !signal?.aborted) await publishScheduledPost(context, post);
      }
    } catch (error) {
      const isRateLimited = hasCode(error, 'RATE_LIMITED');
      this.#retryAt.set(author, now + (isRateLimited ? rateLimitedRetryMs : retryMs));
      if (!isRateLimited) this.#services.logger.warn({ error: String(error) }, 'could not publish a scheduled post; retrying');
    }
  }
}

function contextOf(services: NetworkServices, viewerId: UserId): Context {
  const clientInfo = { address: '', publicUrl: services.publicUrl ?? 'http://localhost' };
  return { services, session: null, hasServerKey: false, viewerId, clientInfo, loaders: new services.Loaders(services, viewerId) };
}
