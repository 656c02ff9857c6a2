import type { UserId } from '../../../../events/ids.ts';
import { all } from '../../../../platform/maybe-promise.ts';
import type { Context } from '../../../model/context.ts';
import { toCandidate, type Candidate, type FoundPost } from '../feed.ts';
import { readCandidates } from './queries.ts';
import { authorsOf, findRelated } from './viewer-facts.ts';

/** Adds what a score can depend on to the posts, and drops those that the viewer cannot be shown. The order is not kept. */
export type LoadCandidates = (found: readonly FoundPost[]) => Promise<Candidate[]>;

/**
 * Takes the public posts from the hydration cache, and asks PostgreSQL only about the others. A few of the public ones may turn out to be
 * hidden when a page checks them, such as those that mention a muted user.
 */
export function loadThroughCache(context: Context, readsData: boolean): LoadCandidates {
  const { services, loaders, viewerId } = context;
  const read: LoadCandidates = (found) => readCandidates(services.database, viewerId, found, readsData);
  const { cache } = loaders;
  if (cache === undefined || readsData) return read;
  return async (found) => {
    const [rows, hidden] = await Promise.all([all(found.map(({ id }) => cache.publicCandidate(id))), findHiddenAuthors(context, found)]);
    const [candidates, others]: [Candidate[], FoundPost[]] = [[], []];
    for (const [index, post] of found.entries()) {
      const row = rows[index];
      if (!row) others.push(post);
      else if ((row.canBeRecommended || !post.isRecommended) && !hidden.has(post.authorId)) candidates.push(toCandidate(post, row));
    }
    return candidates.concat(await read(others));
  };
}

/** Their posts must not take the room of others. */
async function findHiddenAuthors(context: Context, found: readonly FoundPost[]): Promise<Set<UserId>> {
  const authors = authorsOf(found);
  const sets = await Promise.all((['blocks', 'blockedBy', 'mutes'] as const).map((relation) => findRelated(context, relation, authors)));
  return sets.reduce((hidden, set) => hidden.union(set));
}
