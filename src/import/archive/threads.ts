import { isPublicOrUnlisted } from '../../network/content/posts/details.ts';
import type { ArchivePost, PostsArchive } from '../posts-file.ts';

/** The maximum number of skipped ancestors to walk past. It also ends the search if a damaged archive has a reply cycle. */
const gapLengthMax = 1_000;

/** Reattaches replies whose parent is skipped, and sorts the posts so that each follows its parent and the post it quotes. */
export function repairThreads(archive: PostsArchive): PostsArchive {
  const kept = new Map(archive.posts.map((post) => [post.id, post]));
  const omitted = new Map(archive.omitted.map((post) => [post.id, post]));
  for (const post of archive.posts) {
    let id = post.replyTo;
    for (let steps = 0; id && omitted.has(id) && steps < gapLengthMax; steps++) id = omitted.get(id)!.replyTo;
    const ancestor = id === post.replyTo ? undefined : kept.get(id ?? '');
    // The author of the new parent could read a followers-only reply that was not addressed to them.
    if (ancestor && (isPublicOrUnlisted(post.details) || ancestor.author === post.author))
      kept.set(post.id, { ...post, replyTo: ancestor.id });
  }
  return { ...archive, posts: sortParentsFirst(kept) };
}

/**
 * Sorts topologically, because the last version of an edited tweet can be newer than its replies. The sort is iterative, because threads
 * can be too long for recursion.
 */
function sortParentsFirst(posts: ReadonlyMap<string, ArchivePost>): ArchivePost[] {
  const ordered: ArchivePost[] = [];
  const unvisited = new Map(posts);
  for (const first of unvisited.values()) {
    const stack = [first];
    for (let post = stack.at(-1); post !== undefined; post = stack.at(-1)) {
      unvisited.delete(post.id);
      const needed = unvisited.get(post.replyTo ?? '') ?? unvisited.get(post.quotes ?? '');
      if (needed) stack.push(needed);
      else ordered.push(stack.pop()!);
    }
  }
  return ordered;
}
