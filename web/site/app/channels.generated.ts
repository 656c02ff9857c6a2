// Generated from channels.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../base/operation.ts';
import { edgeFragment, postPageFragment, type PostPage } from '../feeds/timelines/operations.generated.ts';
import { mediaFragment, pageInfoFragment, postContentFragment, postFragment, type Post, userFragment } from '../model/fragments.generated.ts';

export type ChannelTimelineQuery = { readonly parent: { readonly page: PostPage } | null };
export const channelTimelineQuery = (
  "query($id:ID!$replies:Boolean!$onlyMedia:Boolean!$first:Int$after:String$atLeast:Position){parent:channel(id:$id atLeast:$atLeast){page:posts(replies:$replies onlyMedia:$onlyMedia first:$first after:$after){...PostPage}}}" + postPageFragment + edgeFragment + pageInfoFragment + postFragment + postContentFragment + userFragment + mediaFragment
) as Operation<ChannelTimelineQuery, {
  readonly id: string;
  readonly replies: boolean;
  readonly onlyMedia: boolean;
  readonly first?: number | null;
  readonly after?: string | null;
  readonly atLeast?: string | null;
}>;

export type ChannelChangesSubscription = {
  readonly change: {
    readonly position: string;
    readonly edge: { readonly cursor: string; readonly node: Post };
  } | { readonly position: string } | { readonly position: string; readonly cursor: string; readonly id: string };
};
export const channelChangesSubscription = (
  "subscription($id:ID!$since:Position){change:channelTimelineChanges(id:$id since:$since){...on PostAdded{position edge{cursor node{...Post}}}...on PostRemoved{position cursor id}...on TimelineReset{position}}}" + postFragment + postContentFragment + userFragment + mediaFragment
) as Operation<ChannelChangesSubscription, { readonly id: string; readonly since?: string | null }>;

export type OwnChannelPostsQuery = { readonly page: PostPage };
export const ownChannelPostsQuery = (
  "query($first:Int$after:String){page:ownChannelPosts(first:$first after:$after){...PostPage}}" + postPageFragment + edgeFragment + pageInfoFragment + postFragment + postContentFragment + userFragment + mediaFragment
) as Operation<OwnChannelPostsQuery, { readonly first?: number | null; readonly after?: string | null }>;
