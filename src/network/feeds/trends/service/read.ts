import { pageRange } from '../../../../gateway/connections.ts';
import { badUserInput } from '../../../../gateway/errors.ts';
import { toPattern } from '../../../graph/filters/patterns.ts';
import { hidesIn, matchRules } from '../../../graph/filters/rules.ts';
import type { Context } from '../../../model/context.ts';
import type { PostRow } from '../../../model/rows/post-row.ts';
import { waitForAtLeast, type AtLeast } from '../../../model/read-your-writes.ts';
import { takeShown } from '../../ranked/rankings/open.ts';
import { loadShown } from '../../ranked/shown.ts';
import { filterHashtags, type TrendingHashtag } from '../queries.ts';

export interface TrendsInput extends AtLeast {
  readonly first: number | null;
  readonly offset: number | null;
}

export async function listTrendingHashtags(context: Context, input: TrendsInput): Promise<TrendingHashtag[]> {
  const { database, clock, mutedWords } = context.services;
  const { ranking, start, end } = await prepare(context, input);
  const rules = await mutedWords.rulesFor(context.viewerId, context.loaders.minPosition);
  const shown = await takeShown(ranking.hashtags, { count: end }, async (ranked) => {
    const hashtags = await filterHashtags(database, context.viewerId, ranked);
    return hashtags.filter(({ tag }) => !hidesIn('public', matchRules(rules, toPattern(`#${tag}`), clock.now())));
  });
  return shown.slice(start);
}

/** The posts are checked and loaded like those of the feed `top`. Only their score differs. */
export async function listTrendingPosts(context: Context, input: TrendsInput): Promise<PostRow[]> {
  const { ranking, start, end } = await prepare(context, input);
  const ranked = ranking.postIds.map((id) => ({ id, reason: 'POPULAR', reasonUserId: null, isRecommended: true }) as const);
  const shown = await takeShown(ranked, { count: end }, (part) => loadShown(context, part, () => ['public']));
  return shown.slice(start).map(({ node }) => node);
}

async function prepare(context: Context, input: TrendsInput) {
  const { popular, logId } = context.services;
  const { count } = pageRange(input, 'trends', logId);
  const start = input.offset ?? 0;
  if (start < 0) throw badUserInput(`"offset" must be 0 or more, not ${start}.`);
  await waitForAtLeast(context, ['network'], input.atLeast);
  return { ranking: await popular.trends(), start, end: start + count };
}
