import { limits } from '../../../config/limits.ts';

/**
 * Moves posts down until no author has more than `postsMax` of any 20 consecutive ones, and avoids two in a row by one author. The list
 * ends when only posts that would break the first rule are left.
 */
export function spreadAuthors<Post extends { readonly authorId: string }>(ranked: readonly Post[], postsMax: number): Post[] {
  const authors = new Map<string, { waiting: number[]; placed: number[] }>();
  for (const [rank, { authorId }] of ranked.entries()) {
    if (!authors.has(authorId)) authors.set(authorId, { waiting: [], placed: [] });
    authors.get(authorId)!.waiting.push(rank);
  }
  // It is ordered by each author's best remaining post. Few authors are at their limit at once, so a search ends early.
  const queue = [...authors.values()];
  const result: Post[] = [];
  const hasRoom = ({ placed }: (typeof queue)[number]) => result.length - (placed.at(-postsMax) ?? -Infinity) >= limits.pageSizeDefault;
  for (;;) {
    const preferred = queue.findIndex((author) => hasRoom(author) && author.placed.at(-1) !== result.length - 1);
    const at = preferred >= 0 ? preferred : queue.findIndex(hasRoom);
    if (at < 0) return result;
    const author = queue.splice(at, 1)[0]!;
    author.placed.push(result.length);
    result.push(ranked[author.waiting.shift()!]!);
    const [next] = author.waiting;
    if (next !== undefined) queue.splice(queue.findLastIndex(({ waiting }) => waiting[0]! < next) + 1, 0, author);
  }
}
