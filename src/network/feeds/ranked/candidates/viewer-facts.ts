import type { UserId } from '../../../../events/ids.ts';
import { all } from '../../../../platform/maybe-promise.ts';
import type { Context } from '../../../model/context.ts';
import type { Relation } from '../../../model/rows/viewer-state.ts';
import type { FoundPost } from '../feed.ts';
import { findLatestLikes } from './queries.ts';

export const authorsOf = (posts: readonly FoundPost[]): Set<UserId> => new Set(posts.map(({ authorId }) => authorId));

/** Those of the users with whom the viewer has this relationship. */
export async function findRelated({ loaders, viewerId }: Context, relation: keyof Relation, users: Iterable<UserId>): Promise<Set<UserId>> {
  const others = viewerId === null ? [] : [...users];
  const flags = await all(others.map((other) => loaders.shownRelation(other, relation)));
  return new Set(others.filter((_, index) => flags[index]));
}

/** Whether the viewer has liked each of the posts. */
export async function findLikes({ services, loaders, viewerId }: Context, posts: readonly FoundPost[]): Promise<boolean[]> {
  if (viewerId === null) return posts.map(() => false);
  const viewer = await loaders.cachedViewer;
  const known = posts.map(({ id }) => viewer?.has('liked', id));
  const latest = known.includes(undefined) ? await findLatestLikes(services.database, viewerId) : undefined;
  return posts.map(({ id }, index) => known[index] ?? latest!.has(id));
}
