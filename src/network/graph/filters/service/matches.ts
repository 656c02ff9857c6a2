import { viewerOf } from '../../../../gateway/context.ts';
import type { Context } from '../../../model/context.ts';
import type { PostRow } from '../../../model/rows/post-row.ts';
import { when, type MaybePromise } from '../../../../platform/maybe-promise.ts';
import type { Filter } from '../filter.ts';
import { listFilters } from '../list-filters.ts';
import { noRules, type Rules } from '../rules.ts';

// These functions run for every post of a page, so they allocate nothing for a viewer without rules.

export function matchingRules(post: PostRow, context: Context): MaybePromise<Rules> {
  const rules = context.loaders.once('muted words', rulesOf, context);
  return rules === noRules ? rules : matchAgainst(rules, post, context);
}

/** The viewer's active filters that match the post, with the same ids as in `listFilters`. Each has only its matching keywords. */
export function matchingFilters(post: PostRow, context: Context): MaybePromise<readonly Filter[]> {
  const rules = matchingRules(post, context);
  return rules === noRules ? noRules.filters : toFilters(rules, context);
}

const rulesOf = ({ services, loaders, viewerId }: Context) => services.mutedWords.rulesFor(viewerId, loaders.minPosition);

const matchAgainst = (rules: MaybePromise<Rules>, post: PostRow, { services, viewerId }: Context) =>
  when(rules, (all) => services.mutedWords.match(post, viewerId, all));

const toFilters = (matched: MaybePromise<Rules>, context: Context) =>
  when(matched, (rules): MaybePromise<readonly Filter[]> =>
    rules.words.length === 0 ? rules.filters : withMutedWordFilters(rules, context),
  );

async function withMutedWordFilters({ words, filters }: Rules, context: Context): Promise<Filter[]> {
  const listed = await context.loaders.once('filters', () => listFilters(context.services.database, viewerOf(context)));
  const matched = new Set(words.map(({ word }) => word));
  const wordFilters = listed
    .filter(({ mutedWords }) => mutedWords.some((word) => matched.has(word)))
    .map((filter) => ({ ...filter, keywords: filter.keywords.filter(({ keyword }) => matched.has(keyword)) }));
  return [...filters, ...wordFilters];
}
