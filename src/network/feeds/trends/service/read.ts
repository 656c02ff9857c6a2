import { pageRange } from '../../../../gateway/connections.ts';
import { badUserInput } from '../../../../gateway/errors.ts';
import { toPattern } from '../../../graph/filters/patterns.ts';
import { hidesIn, matchRules } from '../../../graph/filters/rules.ts';
import type { Context } from '../../../model/context.ts';
import type { PostRow } from '../../../model/post-row.ts';
import { waitForAtLeast, type AtLeast } from '../../../model/read-your-writes.ts';
import { filterHashtags, filterPosts, type TrendingHashtag } from '../queries.ts';

export interface TrendsInput extends AtLeast {
  readonly first: number | null;
  readonly offset: number | null;
}

export async function listTrendingHashtags(context: Context, input: TrendsInput): Promise<TrendingHashtag[]> {
  const { database, clock } = context.services;
  const { ranking, rules, start, end } = await prepare(context, input);
  const hashtags = await filterHashtags(database, context.viewerId, ranking.hashtags);
  return hashtags.filter(({ tag }) => !hidesIn('public', matchRules(rules, toPattern(`#${tag}`), clock.now()))).slice(start, end);
}

export async function listTrendingPosts(context: Context, input: TrendsInput): Promise<PostRow[]> {
  const { database, logId, mutedWords } = context.services;
  const { ranking, rules, start, end } = await prepare(context, input);
  const posts = await filterPosts(database, logId, context.viewerId, ranking.postIds);
  return posts.filter((post) => !hidesIn('public', mutedWords.match(post, context.viewerId, rules))).slice(start, end);
}

async function prepare(context: Context, input: TrendsInput) {
  const { popular, mutedWords, logId } = context.services;
  const { count } = pageRange(input, 'trends', logId);
  const start = input.offset ?? 0;
  if (start < 0) throw badUserInput(`"offset" must be 0 or more, not ${start}.`);
  await waitForAtLeast(context, ['network'], input.atLeast);
  const [ranking, rules] = await Promise.all([popular.trends(), mutedWords.rulesFor(context.viewerId, context.loaders.minPosition)]);
  return { ranking, rules, start, end: start + count };
}
