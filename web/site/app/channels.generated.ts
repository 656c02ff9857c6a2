// Generated from channels.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../base/operation.ts';
import { authorFragment, mediaFragment, pageInfoFragment, postContentFragment, postFragment, type Post } from '../model/fragments.generated.ts';
import { edgeFragment, postPageFragment, type PostPage } from '../feeds/timelines/operations.generated.ts';

export type ChannelTimelineQuery = {
  readonly parent: {
    readonly page: PostPage & {
      readonly edges: ReadonlyArray<{
        readonly node: {
          readonly threadActivity: { readonly replyCount: number; readonly isLocked: boolean } | null;
        };
      }>;
    };
  } | null;
};
export const channelTimelineQuery = (
  "query($id:ID!$replies:Boolean!$onlyMedia:Boolean!$first:Int$after:String$atLeast:Position){parent:channel(id:$id atLeast:$atLeast){page:posts(replies:$replies onlyMedia:$onlyMedia first:$first after:$after){...PostPage edges{node{threadActivity{replyCount isLocked}}}}}}" + postPageFragment + edgeFragment + pageInfoFragment + postFragment + postContentFragment + authorFragment + mediaFragment
) as Operation<ChannelTimelineQuery, {
  readonly id: string;
  readonly replies: boolean;
  readonly onlyMedia: boolean;
  readonly first?: number | null;
  readonly after?: string | null;
  readonly atLeast?: string | null;
}>;

export type ChannelPostsSubscription = { readonly edge: { readonly cursor: string; readonly node: Post } };
export const channelPostsSubscription = (
  "subscription($id:ID!$after:String$since:Position){edge:channelTimeline(id:$id after:$after since:$since){cursor node{...Post}}}" + postFragment + postContentFragment + authorFragment + mediaFragment
) as Operation<ChannelPostsSubscription, { readonly id: string; readonly after?: string | null; readonly since?: string | null }>;

export type OwnChannelPostsQuery = { readonly page: PostPage };
export const ownChannelPostsQuery = (
  "query($first:Int$after:String){page:ownChannelPosts(first:$first after:$after){...PostPage}}" + postPageFragment + edgeFragment + pageInfoFragment + postFragment + postContentFragment + authorFragment + mediaFragment
) as Operation<OwnChannelPostsQuery, { readonly first?: number | null; readonly after?: string | null }>;
