// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { authorFragment, mediaFragment, pageInfoFragment, postContentFragment, postFragment, type PageInfo, type Post, type User, userFragment } from '../../model/fragments.generated.ts';

export type FeedPeriod = 'DAY' | 'MONTH' | 'WEEK';

export type FeedReason = 'FOLLOWED' | 'LIKED' | 'POPULAR' | 'RECENT' | 'REPOSTED';

export type FeedSource = {
  readonly channel?: string | null;
  readonly home?: boolean | null;
  readonly tag?: string | null;
  readonly user?: string | null;
};

export type RankedFeedQuery = {
  readonly page: {
    readonly edges: ReadonlyArray<{
      readonly cursor: string;
      readonly reason: FeedReason;
      readonly reasonUser: User | null;
      readonly node: Post & {
        readonly author: { readonly locked: boolean; readonly viewerRequested: boolean };
        readonly threadActivity: { readonly replyCount: number; readonly isLocked: boolean } | null;
      };
    }>;
    readonly pageInfo: PageInfo;
  };
};
export const rankedFeedQuery = (
  "query($name:String!$source:FeedSource$period:FeedPeriod$channels:Boolean$first:Int$after:String){page:feed(name:$name source:$source period:$period includeChannels:$channels first:$first after:$after){edges{cursor reason reasonUser{...User}node{...Post author{locked viewerRequested}threadActivity(onlyInChannels:true){replyCount isLocked}}}pageInfo{...PageInfo}}}" + userFragment + postFragment + pageInfoFragment + authorFragment + postContentFragment + mediaFragment
) as Operation<RankedFeedQuery, {
  readonly name: string;
  readonly source?: FeedSource | null;
  readonly period?: FeedPeriod | null;
  readonly channels?: boolean | null;
  readonly first?: number | null;
  readonly after?: string | null;
}>;
