import type { PostId } from '../../posts/ids.ts';
import type { CountsOfPost } from '../../counts.ts';
import type { PostRow, ReadModel } from '../../read-model.ts';
import type { PostEntry } from '../pushes/entries/post-entry.ts';
import { SharedRead } from './shared-read.ts';

/** The counts of posts, which change all the time: read in one statement for all pages that ask at the same time. */
export class FreshCounts {
  readonly #read: SharedRead<ReadonlyMap<PostId, CountsOfPost>>;
  /** Whose counts the next statement reads. */
  #wanted = new Set<PostId>();

  constructor({ countsOfPosts }: Pick<ReadModel, 'countsOfPosts'>) {
    this.#read = new SharedRead(() => {
      const posts = [...this.#wanted];
      this.#wanted = new Set();
      return countsOfPosts(posts);
    });
  }

  /** The posts of entries as they are now. Undefined if one of them is gone. */
  async rowsOf(entries: readonly PostEntry[]): Promise<readonly PostRow[] | undefined> {
    if (entries.length === 0) return [];
    for (const { postId } of entries) this.#wanted.add(postId);
    const counts = await this.#read.ask();
    const rows: PostRow[] = [];
    for (const { postId, row } of entries) {
      const found = counts.get(postId);
      if (!row || found === undefined) return undefined;
      rows.push({ ...row, ...found.post, author: { ...row.author, ...found.author } });
    }
    return rows;
  }
}
