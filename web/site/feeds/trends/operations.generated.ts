// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { authorFragment, mediaFragment, postContentFragment, postFragment, type Post } from '../../model/fragments.generated.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type TrendInput = {
  readonly commandId?: string | null;
  readonly postId?: string | null;
  readonly tag?: string | null;
};

export type TrendingHashtag = {
  readonly tag: string;
  readonly accountCount: number;
  readonly history: ReadonlyArray<{ readonly accountCount: number }>;
};
export const trendingHashtagFragment = "fragment TrendingHashtag on TrendingHashtag{tag:name accountCount history{accountCount}}";

export type TrendsQuery = {
  readonly trendingHashtags: ReadonlyArray<TrendingHashtag>;
  readonly trendingPosts: ReadonlyArray<Post>;
};
export const trendsQuery = (
  "query($atLeast:Position){trendingHashtags(first:6 atLeast:$atLeast){...TrendingHashtag}trendingPosts(first:30 atLeast:$atLeast){...Post}}" + trendingHashtagFragment + postFragment + postContentFragment + authorFragment + mediaFragment
) as Operation<TrendsQuery, { readonly atLeast?: string | null }>;

export type RemovedTrendsQuery = {
  readonly removedTrends: ReadonlyArray<{
    readonly tag: string | null;
    readonly post: {
      readonly id: string;
      readonly url: string;
      readonly text: string;
      readonly author: { readonly handle: string };
    } | null;
  }>;
};
export const removedTrendsQuery = (
  "{removedTrends(first:100){tag post{id url text author{handle}}}}"
) as Operation<RemovedTrendsQuery, Record<string, never>>;

export type RemoveTrendMutation = {
  readonly result: { readonly position: string | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const removeTrendMutation = (
  "mutation($input:TrendInput!){result:removeTrend(input:$input){position userErrors{...UserError}}}" + userErrorFragment
) as Operation<RemoveTrendMutation, { readonly input: TrendInput }>;

export type RestoreTrendMutation = {
  readonly result: { readonly position: string | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const restoreTrendMutation = (
  "mutation($input:TrendInput!){result:restoreTrend(input:$input){position userErrors{...UserError}}}" + userErrorFragment
) as Operation<RestoreTrendMutation, { readonly input: TrendInput }>;
