import type { PostId } from '../../../model/values/post-id.ts';
import type { PostAndAuthorCounts, PostRow } from '../../../model/rows/post-row.ts';
import { withCounts, type Entry } from '../entry.ts';
import { SharedRead } from '../shared-read.ts';
import type { TimelineReads } from '../reads.ts';

/** Reads the counts of posts when the cache is unavailable. Concurrent pages share one statement. */
export class FreshCounts {
  readonly #read: SharedRead<ReadonlyMap<PostId, PostAndAuthorCounts>>;
  /** The posts that the next statement will read. */
  #pendingIds = new Set<PostId>();

  constructor({ postCounts }: Pick<TimelineReads, 'postCounts'>) {
    this.#read = new SharedRead(() => {
      const posts = [...this.#pendingIds];
      this.#pendingIds = new Set();
      return postCounts(posts);
    });
  }

  /** The entries' posts with current counts. Undefined if any of them was deleted. */
  async hydrate(entries: readonly Entry[]): Promise<readonly PostRow[] | undefined> {
    if (entries.length === 0) return [];
    for (const { postId } of entries) this.#pendingIds.add(postId);
    const counts = await this.#read.read();
    const rows: PostRow[] = [];
    for (const { postId, row } of entries) {
      const found = counts.get(postId);
      if (found === undefined) return undefined;
      rows.push(withCounts(row, found));
    }
    return rows;
  }
}
