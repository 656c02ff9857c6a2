import type { LogId, UserId } from '../../../events/ids.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { findPosts } from '../../content/posts/queries.ts';
import type { MutedWords } from '../../graph/filters/muted-words.ts';
import { hidesIn, isEmpty, type Rules } from '../../graph/filters/rules.ts';
import type { ChannelPosts } from './queries.ts';

interface Ports {
  readonly database: Queryable;
  readonly logId: LogId;
  readonly mutedWords: Pick<MutedWords, 'match'>;
}

/** Leaves out the posts that the viewer's muted words and filters hide on a channel's page. SQL lacks the patterns of plain posts. */
export async function omitMutedWords(
  { database, logId, mutedWords }: Ports,
  viewer: UserId,
  rules: Rules,
  channels: readonly ChannelPosts[],
): Promise<readonly ChannelPosts[]> {
  if (isEmpty(rules)) return channels;
  const lookups = channels.flatMap(({ postIds }) => postIds.map((id) => ({ id, viewer })));
  const posts = await findPosts(database, logId, lookups);
  const shown = new Set(posts.flatMap((post) => (post && !hidesIn('home', mutedWords.match(post, viewer, rules)) ? post.id : [])));
  return channels.map(({ id, postIds }) => ({ id, postIds: postIds.filter((postId) => shown.has(postId)) }));
}
