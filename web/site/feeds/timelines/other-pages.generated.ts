// Generated from other-pages.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { authorFragment, mediaFragment, pageInfoFragment, postContentFragment, postFragment, type Post } from '../../model/fragments.generated.ts';
import { edgeFragment, postPageFragment, type PostPage } from './operations.generated.ts';

export type HashtagTimelineQuery = { readonly page: PostPage };
export const hashtagTimelineQuery = (
  "query($tag:String!$first:Int$after:String){page:hashtagTimeline(tag:$tag first:$first after:$after){...PostPage}}" + postPageFragment + edgeFragment + pageInfoFragment + postFragment + postContentFragment + authorFragment + mediaFragment
) as Operation<HashtagTimelineQuery, { readonly tag: string; readonly first?: number | null; readonly after?: string | null }>;

export type LikedPostsQuery = { readonly page: PostPage };
export const likedPostsQuery = (
  "query($first:Int$after:String){page:likedPosts(first:$first after:$after){...PostPage}}" + postPageFragment + edgeFragment + pageInfoFragment + postFragment + postContentFragment + authorFragment + mediaFragment
) as Operation<LikedPostsQuery, { readonly first?: number | null; readonly after?: string | null }>;

export type BookmarkedPostsQuery = { readonly page: PostPage };
export const bookmarkedPostsQuery = (
  "query($first:Int$after:String){page:bookmarkedPosts(first:$first after:$after){...PostPage}}" + postPageFragment + edgeFragment + pageInfoFragment + postFragment + postContentFragment + authorFragment + mediaFragment
) as Operation<BookmarkedPostsQuery, { readonly first?: number | null; readonly after?: string | null }>;

export type HashtagPostsSubscription = { readonly edge: { readonly cursor: string; readonly node: Post } };
export const hashtagPostsSubscription = (
  "subscription($tag:String!$after:String$since:Position){edge:hashtagTimeline(tag:$tag after:$after since:$since){cursor node{...Post}}}" + postFragment + postContentFragment + authorFragment + mediaFragment
) as Operation<HashtagPostsSubscription, { readonly tag: string; readonly after?: string | null; readonly since?: string | null }>;
