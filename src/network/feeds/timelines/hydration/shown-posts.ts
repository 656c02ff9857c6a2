import { all, when, type MaybePromise } from '../../../../platform/maybe-promise.ts';
import { rowWithCounts, type PostRow } from '../../../model/rows/post-row.ts';
import type { AccountDeletions } from './deletions.ts';
import type { PageRows } from './page-rows.ts';
import type { Link } from './row-cache.ts';

interface Shown {
  readonly row: PostRow;
  readonly post: Link;
  readonly author: Link;
  readonly round: number;
  isFrozen: boolean;
}

/**
 * Joins a version of a post to its current counts and author. As long as none of the three changes, the result is the same frozen object,
 * whose JSON the gateway renders only once. The content always comes from the row whose visibility the caller has checked.
 */
export class ShownPosts {
  readonly #rows: Pick<PageRows, 'posts' | 'users'>;
  readonly #rounds: Pick<AccountDeletions, 'round'>;
  readonly #bySource = new WeakMap<PostRow, Shown>();

  constructor(rows: Pick<PageRows, 'posts' | 'users'>, rounds: Pick<AccountDeletions, 'round'>) {
    this.#rows = rows;
    this.#rounds = rounds;
  }

  /** Null if the post was deleted. */
  of(source: PostRow): MaybePromise<PostRow | null> {
    const shown = this.#bySource.get(source);
    if (shown?.round !== this.#rounds.round || !shown.post.use() || !shown.author.use()) return this.#join(source);
    // Many posts are shown only once, and a template would be wasted on them.
    if (!shown.isFrozen) Object.freeze(shown.row);
    shown.isFrozen = true;
    return shown.row;
  }

  #join(source: PostRow): MaybePromise<PostRow | null> {
    const { posts, users } = this.#rows;
    return when(all([posts.get(source.id), users.get(source.author.id)]), ([live, user]) => {
      if (live === null || user === null) return null;
      const row = rowWithCounts(source, live, user.row);
      const [post, author] = [posts.linkTo(source.id, live), users.linkTo(source.author.id, user)];
      if (post && author) this.#bySource.set(source, { row, post, author, round: this.#rounds.round, isFrozen: false });
      return row;
    });
  }
}
