import type { LogId, UserId } from '../../../events/ids.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { findPosts } from '../../content/posts/queries.ts';
import type { PostId } from '../../model/values/post-id.ts';
import type { MutedWords } from '../../graph/filters/muted-words.ts';
import { hidesIn, isEmpty, type Rules } from '../../graph/filters/rules.ts';

interface Ports {
  readonly database: Queryable;
  readonly logId: LogId;
  readonly mutedWords: Pick<MutedWords, 'match'>;
}

/** Leaves out the posts that the viewer's muted words and filters hide on a channel's page. SQL lacks the patterns of plain posts. */
export async function omitMutedWords<List extends { readonly postIds: readonly PostId[] }>(
  { database, logId, mutedWords }: Ports,
  viewer: UserId,
  rules: Rules,
  lists: readonly List[],
): Promise<readonly List[]> {
  if (isEmpty(rules) || lists.every(({ postIds }) => postIds.length === 0)) return lists;
  const lookups = lists.flatMap(({ postIds }) => postIds.map((id) => ({ id, viewer })));
  const posts = await findPosts(database, logId, lookups);
  const shown = new Set(posts.flatMap((post) => (post && !hidesIn('home', mutedWords.match(post, viewer, rules)) ? post.id : [])));
  return lists.map((list) => ({ ...list, postIds: list.postIds.filter((postId) => shown.has(postId)) }));
}
