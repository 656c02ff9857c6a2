// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { authorFragment, mediaFragment, pageInfoFragment, postContentFragment, postFragment, type PageInfo, type Post } from '../../model/fragments.generated.ts';

export type TimelineScope = 'ALL' | 'LOCAL' | 'REMOTE';

export type Edge = {
  readonly cursor: string;
  readonly repostedBy: { readonly handle: string; readonly name: string } | null;
  readonly node: Post;
};
export const edgeFragment = "fragment Edge on PostEdge{cursor repostedBy{handle name}node{...Post}}";

export type PostPage = { readonly edges: ReadonlyArray<Edge>; readonly pageInfo: PageInfo };
export const postPageFragment = "fragment PostPage on PostConnection{edges{...Edge}pageInfo{...PageInfo}}";

export type GroupedEdges = {
  readonly edges: ReadonlyArray<{
    readonly cursor: string;
    readonly repostedBy: { readonly handle: string; readonly name: string } | null;
    readonly node: { readonly id: string };
  }>;
};
export const groupedEdgesFragment = "fragment GroupedEdges on PostConnection{edges{cursor repostedBy{handle name}node{id}}}";

export type HomeQuery = {
  readonly page: GroupedEdges & {
    readonly grouped: ReadonlyArray<{
      readonly startsGroup: boolean;
      readonly foldedIds: ReadonlyArray<string>;
      readonly node: Post & {
        readonly threadActivity: { readonly replyCount: number; readonly isLocked: boolean } | null;
      };
    }>;
    readonly pageInfo: PageInfo;
  };
};
export const homeQuery = (
  "query($replies:Boolean$first:Int$after:String$atLeast:Position){page:homeTimeline(replies:$replies first:$first after:$after atLeast:$atLeast){...GroupedEdges grouped{startsGroup foldedIds node{...Post threadActivity(onlyInChannels:true){replyCount isLocked}}}pageInfo{...PageInfo}}}" + groupedEdgesFragment + postFragment + pageInfoFragment + postContentFragment + authorFragment + mediaFragment
) as Operation<HomeQuery, {
  readonly replies?: boolean | null;
  readonly first?: number | null;
  readonly after?: string | null;
  readonly atLeast?: string | null;
}>;

export type PublicTimelineQuery = {
  readonly page: GroupedEdges & {
    readonly grouped: ReadonlyArray<{
      readonly startsGroup: boolean;
      readonly foldedIds: ReadonlyArray<string>;
      readonly node: Post;
    }>;
    readonly pageInfo: PageInfo;
  };
};
export const publicTimelineQuery = (
  "query($scope:TimelineScope$channels:Boolean$replies:Boolean$first:Int$after:String$atLeast:Position){page:publicTimeline(scope:$scope includeChannels:$channels replies:$replies first:$first after:$after atLeast:$atLeast){...GroupedEdges grouped(publicOnly:true){startsGroup foldedIds node{...Post}}pageInfo{...PageInfo}}}" + groupedEdgesFragment + postFragment + pageInfoFragment + postContentFragment + authorFragment + mediaFragment
) as Operation<PublicTimelineQuery, {
  readonly scope?: TimelineScope | null;
  readonly channels?: boolean | null;
  readonly replies?: boolean | null;
  readonly first?: number | null;
  readonly after?: string | null;
  readonly atLeast?: string | null;
}>;

export type UserTimelineQuery = { readonly parent: { readonly page: PostPage } | null };
export const userTimelineQuery = (
  "query($handle:String!$replies:Boolean!$first:Int$after:String){parent:user(handle:$handle){page:posts(replies:$replies first:$first after:$after){...PostPage}}}" + postPageFragment + edgeFragment + pageInfoFragment + postFragment + postContentFragment + authorFragment + mediaFragment
) as Operation<UserTimelineQuery, {
  readonly handle: string;
  readonly replies: boolean;
  readonly first?: number | null;
  readonly after?: string | null;
}>;

export type UserMediaQuery = { readonly parent: { readonly page: PostPage } | null };
export const userMediaQuery = (
  "query($handle:String!$first:Int$after:String){parent:user(handle:$handle){page:posts(onlyMedia:true first:$first after:$after){...PostPage}}}" + postPageFragment + edgeFragment + pageInfoFragment + postFragment + postContentFragment + authorFragment + mediaFragment
) as Operation<UserMediaQuery, {
  readonly handle: string;
  readonly first?: number | null;
  readonly after?: string | null;
}>;

export type HomeChangesSubscription = {
  readonly change: {
    readonly position: string;
    readonly edge: {
      readonly cursor: string;
      readonly repostedBy: { readonly handle: string; readonly name: string } | null;
      readonly node: Post;
    };
  } | { readonly position: string } | { readonly position: string; readonly cursor: string; readonly id: string };
};
export const homeChangesSubscription = (
  "subscription($replies:Boolean$since:Position){change:homeTimelineChanges(replies:$replies since:$since){...on PostAdded{position edge{cursor repostedBy{handle name}node{...Post}}}...on PostRemoved{position cursor id}...on TimelineReset{position}}}" + postFragment + postContentFragment + authorFragment + mediaFragment
) as Operation<HomeChangesSubscription, { readonly replies?: boolean | null; readonly since?: string | null }>;

export type PublicPostsSubscription = { readonly edge: { readonly cursor: string; readonly node: Post } };
export const publicPostsSubscription = (
  "subscription($scope:TimelineScope$channels:Boolean$replies:Boolean$after:String$since:Position){edge:publicTimeline(scope:$scope includeChannels:$channels replies:$replies after:$after since:$since){cursor node{...Post}}}" + postFragment + postContentFragment + authorFragment + mediaFragment
) as Operation<PublicPostsSubscription, {
  readonly scope?: TimelineScope | null;
  readonly channels?: boolean | null;
  readonly replies?: boolean | null;
  readonly after?: string | null;
  readonly since?: string | null;
}>;
