import type { Position } from '../../../../events/position.ts';
import { limits } from '../../../../config/limits.ts';
import { asEntry } from '../../../model/rows.ts';
import type { Posted } from '../entry.ts';
import type { Session } from '../../../../projections/postgres/database.ts';
import { checkNotBehind } from '../reads.ts';
import type { TimelinePorts } from './ports.ts';
import type { ResolvedPost } from '../../../model/resolved-post.ts';

/** Pauses after a failure of the log or the database: the first, and the longest. */
const firstPauseMs = 50;
const longestPauseMs = 2_000;

/** Reads for the background work of timelines. They outlast outages of the log and the database, and only give up when the gateway closes. */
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

  async waitForReadModel(position: Position): Promise<void> {
    if (position.commit === 0) return;
    while (!this.isClosed && !(await this.#ports.caughtUp.waitFor(['network'], position, limits.caughtUpTimeoutMs, true)));
  }

  /** So that a stop does not wait for long work. */
  whileOpen(session: Session): Session {
    return { query: (statement) => (this.isClosed ? Promise.reject(new Error('the follower has closed')) : session.query(statement)) };
  }

  /** Rows that no event gives. What is gone by now is left out. */
  async readRows(wanted: readonly Posted[], query: 'postsAsOf' | 'postsOfAllAsOf'): Promise<ReadonlyMap<Posted, ResolvedPost>> {
    const { readModel } = this.#ports;
    const rows = new Map<Posted, ResolvedPost>();
    if (wanted.length === 0) return rows;
    await this.retry('read the posts of a batch', async () => {
      const reposts = wanted.filter(({ repost }) => repost !== null);
      // Both at once, since pages wait meanwhile.
      const [standing, found] = await Promise.all([
        reposts.length > 0 ? readModel.repostsAsOf(reposts.map(({ position }) => position)) : undefined,
        readModel[query](wanted.map(({ postId }) => postId)),
      ]);
      checkNotBehind(standing?.position ?? null, reposts);
      checkNotBehind(found.position, wanted);
      for (const [at, posted] of wanted.entries()) {
        const [post, { position, repost }] = [found.posts[at], posted];
        if (post) rows.set(posted, repost ? { ...post, row: asEntry(post.row, position, repost.by) } : post);
      }
      // Who reposts a post again puts nothing into timelines.
      for (const [at, posted] of reposts.entries()) if (!standing?.inForce[at]) rows.delete(posted);
    });
    return rows;
  }

  /** Does `work` again and again until it succeeds or the follower closes. Never rejects. */
  async retry(what: string, work: () => Promise<void>): Promise<void> {
    const { clock, logger } = this.#ports;
    const signal = this.#closing;
    let pauseMs: number = firstPauseMs;
    while (!signal.aborted) {
      const began = clock.monotonicMs();
      try {
        return await work();
      } catch (error) {
        if (signal.aborted) return;
        logger.warn({ err: error, waitMs: pauseMs }, `the live feed could not ${what}; it tries again`);
      }
      // Work that went well for a while begins with the short pause again.
      if (clock.monotonicMs() - began > longestPauseMs) pauseMs = firstPauseMs;
      await clock.sleep(pauseMs, signal);
      pauseMs = Math.min(pauseMs * 2, longestPauseMs);
    }
  }
}
