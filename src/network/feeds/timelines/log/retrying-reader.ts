import { exponentialBackoffMs } from '../../../../platform/backoff.ts';
import type { Position } from '../../../../events/position.ts';
import { limits } from '../../../../config/limits.ts';
import { asEntry } from '../../../model/rows/entry-row.ts';
import type { EntryRef } from '../entry.ts';
import type { Queryable } from '../../../../projections/postgres/database.ts';
import { checkNotBehind } from '../reads.ts';
import type { TimelinePorts } from './ports.ts';
import type { ResolvedPost } from '../../../model/rows/resolved-post.ts';

/** The bounds of the exponential backoff. */
const backoffMsMin = 50;
const backoffMsMax = 2_000;

/**
 * Runs the background reads for timelines, and retries other background work. It retries through outages of the log and the database, until
 * the gateway closes.
 */
export class RetryingReader {
  readonly #ports: TimelinePorts;
  readonly #closing: AbortSignal;

  constructor(ports: TimelinePorts, closing: AbortSignal) {
    this.#ports = ports;
    this.#closing = closing;
  }

  get isClosed(): boolean {
    return this.#closing.aborted;
  }

  async waitForReadModel(position: Position, { isLowPriority = false } = {}): Promise<void> {
    if (position.commit === 0) return;
    while (!this.isClosed && !(await this.#ports.caughtUp.waitFor(['network'], position, limits.caughtUpTimeoutMs, isLowPriority)));
  }

  /** Wraps `db` so that queries fail once the gateway closes. Shutdown then does not wait for a long load. */
  whileOpen(db: Queryable): Queryable {
    return { query: (statement) => (this.isClosed ? Promise.reject(new Error('the log subscriber is closed')) : db.query(statement)) };
  }

  /** Reads the posts of entries. Deleted posts and undone reposts are omitted. */
  async readRows(entries: readonly EntryRef[], query: 'postsToDeliver' | 'postsToIndex'): Promise<ReadonlyMap<EntryRef, ResolvedPost>> {
    const { readModel } = this.#ports;
    const rows = new Map<EntryRef, ResolvedPost>();
    if (entries.length === 0) return rows;
    await this.retry('read the posts of a batch', async () => {
      const reposts = entries.filter(({ repost }) => repost !== null);
      // The two queries run in parallel, because timeline requests are waiting for this batch.
      const [repostStates, found] = await Promise.all([
        reposts.length > 0 ? readModel.repostsAsOf(reposts.map(({ position }) => position)) : undefined,
        readModel[query](entries.map(({ postId }) => postId)),
      ]);
      checkNotBehind(repostStates?.position ?? null, reposts);
      checkNotBehind(found.position, entries);
      for (const [index, posted] of entries.entries()) {
        const [post, { position, repost }] = [found.posts[index], posted];
        if (post) rows.set(posted, repost ? { ...post, row: asEntry(post.row, position, repost.by) } : post);
      }
      // A repeated repost adds no entry.
      for (const [index, posted] of reposts.entries()) if (!repostStates?.existing[index]) rows.delete(posted);
    });
    return rows;
  }

  /** Retries `work` until it succeeds or the gateway closes. Never rejects. */
  async retry(action: string, work: () => Promise<void>): Promise<void> {
    const { clock, logger } = this.#ports;
    const signal = this.#closing;
    let failures = 0;
    while (!signal.aborted) {
      const startedAt = clock.monotonicMs();
      try {
        return await work();
      } catch (error) {
        if (signal.aborted) return;
        // Reset the backoff if the work ran for a while before it failed.
        if (clock.monotonicMs() - startedAt > backoffMsMax) failures = 0;
        const waitMs = exponentialBackoffMs(++failures, backoffMsMin, backoffMsMax);
        logger.warn({ err: error, waitMs }, `the live feed could not ${action}; retrying`);
        await clock.sleep(waitMs, signal);
      }
    }
  }
}
