// Generated from highlights.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../base/operation.ts';
import { authorFragment, type User, userFragment } from '../model/fragments.generated.ts';
import { trendingHashtagFragment, type TrendingHashtag } from '../feeds/trends/operations.generated.ts';

export type HighlightsQuery = {
  readonly trendingHashtags: ReadonlyArray<TrendingHashtag>;
  readonly directory: { readonly edges: ReadonlyArray<{ readonly node: User }> };
};
export const highlightsQuery = (
  "{trendingHashtags(first:4){...TrendingHashtag}directory(order:NEW first:12){edges{node{...User}}}}" + trendingHashtagFragment + userFragment + authorFragment
) as Operation<HighlightsQuery, Record<string, never>>;
