import { limits } from '../../../config/limits.ts';

interface Author {
  /** The ranks of the posts that have been reached, but not placed. */
  readonly waiting: number[];
  /** The places of the author's posts in the result. */
  readonly placed: number[];
}

/**
 * Moves posts down until no author has more than `postsMax` of any 20 consecutive ones, and avoids two in a row by one author. The list
 * ends when only posts that would break the first rule are left.
 */
export function spreadAuthors<Post extends { readonly authorId: string }>(ranked: readonly Post[], postsMax: number): Post[] {
  const authors = new Map<string, Author>();
  // The authors with waiting posts, ordered by their best one. It stays short, because a post is reached only when none of them can be next.
  const queue: Author[] = [];
  const result: Post[] = [];
  const hasRoom = ({ placed }: Author) => result.length - (placed.at(-postsMax) ?? -Infinity) >= limits.pageSizeDefault;
  const isPreferred = (author: Author) => hasRoom(author) && author.placed.at(-1) !== result.length - 1;
  for (let reached = 0; ;) {
    let at = queue.findIndex(isPreferred);
    for (; at < 0 && reached < ranked.length; reached += 1) {
      const author = authors.getOrInsertComputed(ranked[reached]!.authorId, () => ({ waiting: [], placed: [] }));
      if (author.waiting.push(reached) === 1) queue.push(author);
      if (isPreferred(author)) at = queue.length - 1;
    }
    if (at < 0) at = queue.findIndex(hasRoom);
    if (at < 0) return result;
    const author = queue.splice(at, 1)[0]!;
    author.placed.push(result.length);
    result.push(ranked[author.waiting.shift()!]!);
    const [next] = author.waiting;
    if (next !== undefined) queue.splice(queue.findLastIndex(({ waiting }) => waiting[0]! < next) + 1, 0, author);
  }
}
