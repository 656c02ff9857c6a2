import { viewerOf } from '../../../../gateway/context.ts';
import type { Context } from '../../../model/context.ts';
import type { PostRow } from '../../../model/rows/post-row.ts';
import { when, type MaybePromise } from '../../../../platform/maybe-promise.ts';
import type { Filter } from '../filter.ts';
import { listFilters } from '../list-filters.ts';
import type { Rules } from '../rules.ts';

// These functions run for every post of a page, so they avoid promises where they can.

export function matchingRules(post: PostRow, { services: { mutedWords }, loaders, viewerId }: Context): MaybePromise<Rules> {
  const rules = loaders.once('muted words', () => mutedWords.rulesFor(viewerId, loaders.minPosition));
  return when(rules, (all) => mutedWords.match(post, viewerId, all));
}

/** The viewer's active filters that match the post, with the same ids as in `listFilters`. Each has only its matching keywords. */
export function matchingFilters(post: PostRow, context: Context): MaybePromise<readonly Filter[]> {
  return when(matchingRules(post, context), (rules): MaybePromise<readonly Filter[]> =>
    rules.words.length === 0 ? rules.filters : withMutedWordFilters(rules, context),
  );
}

async function withMutedWordFilters({ words, filters }: Rules, context: Context): Promise<Filter[]> {
  const listed = await context.loaders.once('filters', () => listFilters(context.services.database, viewerOf(context)));
  const matched = new Set(words.map(({ word }) => word));
  const wordFilters = listed
    .filter(({ mutedWords }) => mutedWords.some((word) => matched.has(word)))
    .map((filter) => ({ ...filter, keywords: filter.keywords.filter(({ keyword }) => matched.has(keyword)) }));
  return [...filters, ...wordFilters];
}
