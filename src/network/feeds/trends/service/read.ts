import { pageRange } from '../../../../gateway/connections.ts';
import { badUserInput } from '../../../../gateway/errors.ts';
import { toPattern } from '../../../graph/filters/patterns.ts';
import { hidesIn, matchRules } from '../../../graph/filters/rules.ts';
import type { Context } from '../../../model/context.ts';
import type { PostRow } from '../../../model/rows/post-row.ts';
import { waitForAtLeast, type AtLeast } from '../../../model/read-your-writes.ts';
import { filterHashtags, filterPosts, type TrendingHashtag } from '../queries.ts';

export interface TrendsInput extends AtLeast {
  readonly first: number | null;
  readonly offset: number | null;
}

export async function listTrendingHashtags(context: Context, input: TrendsInput): Promise<TrendingHashtag[]> {
  const { database, clock } = context.services;
  const { ranking, rules, start, end } = await prepare(context, input);
  return takeShown(ranking.hashtags, start, end, async (ranked) => {
    const hashtags = await filterHashtags(database, context.viewerId, ranked);
    return hashtags.filter(({ tag }) => !hidesIn('public', matchRules(rules, toPattern(`#${tag}`), clock.now())));
  });
}

export async function listTrendingPosts(context: Context, input: TrendsInput): Promise<PostRow[]> {
  const { database, logId, mutedWords } = context.services;
  const { ranking, rules, start, end } = await prepare(context, input);
  return takeShown(ranking.postIds, start, end, async (ids) => {
    const posts = await filterPosts(database, logId, context.viewerId, ids);
    return posts.filter((post) => !hidesIn('public', mutedWords.match(post, context.viewerId, rules)));
  });
}

/** Checks only as much of a ranking as the page needs. If that leaves a gap, it checks as much again. */
async function takeShown<Ranked, Shown>(
  ranking: readonly Ranked[],
  start: number,
  end: number,
  keepShown: (part: readonly Ranked[]) => Promise<Shown[]>,
): Promise<Shown[]> {
  const shown: Shown[] = [];
  for (let checked = 0; shown.length < end && checked < ranking.length;) {
    const part = ranking.slice(checked, Math.max(end, 2 * checked));
    shown.push(...(await keepShown(part)));
    checked += part.length;
  }
  return shown.slice(start, end);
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
