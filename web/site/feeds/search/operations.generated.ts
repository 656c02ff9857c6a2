// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { announcementFragment, type Announcement } from '../../moderation/announcements/live.generated.ts';
import { authorFragment, listedUserFragment, mediaFragment, pageInfoFragment, postContentFragment, postFragment, type ListedUser, type PageInfo, type Post, userFragment } from '../../model/fragments.generated.ts';

export type ChannelAccess = 'APPROVAL' | 'INVITATION' | 'OPEN';

export type SearchPostsQuery = {
  readonly page: {
    readonly edges: ReadonlyArray<{
      readonly cursor: string;
      readonly node: Post & { readonly __typename: 'Post' } | { readonly __typename: 'Channel' } | { readonly __typename: 'Hashtag' } | { readonly __typename: 'User' };
    }>;
    readonly pageInfo: PageInfo;
  };
};
export const searchPostsQuery = (
  "query($text:String!$language:String$channel:ID$first:Int$after:String){page:search(text:$text type:POSTS broad:true language:$language channel:$channel first:$first after:$after){edges{cursor node{__typename ...Post}}pageInfo{...PageInfo}}}" + postFragment + pageInfoFragment + postContentFragment + authorFragment + mediaFragment
) as Operation<SearchPostsQuery, {
  readonly text: string;
  readonly language?: string | null;
  readonly channel?: string | null;
  readonly first?: number | null;
  readonly after?: string | null;
}>;

export type SearchUsersQuery = {
  readonly page: {
    readonly edges: ReadonlyArray<{
      readonly cursor: string;
      readonly node: ListedUser & { readonly __typename: 'User' } | { readonly __typename: 'Channel' } | { readonly __typename: 'Hashtag' } | { readonly __typename: 'Post' };
    }>;
    readonly pageInfo: PageInfo;
  };
};
export const searchUsersQuery = (
  "query($text:String!$first:Int$after:String){page:search(text:$text type:USERS broad:true first:$first after:$after){edges{cursor node{__typename ...ListedUser}}pageInfo{...PageInfo}}}" + listedUserFragment + pageInfoFragment + userFragment + authorFragment
) as Operation<SearchUsersQuery, { readonly text: string; readonly first?: number | null; readonly after?: string | null }>;

export type SearchHashtagsQuery = {
  readonly page: {
    readonly edges: ReadonlyArray<{
      readonly cursor: string;
      readonly node: { readonly __typename: 'Channel' } | { readonly __typename: 'Post' } | { readonly __typename: 'User' } | { readonly tag: string; readonly postCount: number } & { readonly __typename: 'Hashtag' };
    }>;
    readonly pageInfo: PageInfo;
  };
};
export const searchHashtagsQuery = (
  "query($text:String!$first:Int$after:String){page:search(text:$text type:HASHTAGS first:$first after:$after){edges{cursor node{__typename ...on Hashtag{tag:name postCount}}}pageInfo{...PageInfo}}}" + pageInfoFragment
) as Operation<SearchHashtagsQuery, { readonly text: string; readonly first?: number | null; readonly after?: string | null }>;

export type AlsoFoundQuery = {
  readonly people: {
    readonly edges: ReadonlyArray<{
      readonly node: ListedUser & { readonly __typename: 'User' } | { readonly __typename: 'Channel' } | { readonly __typename: 'Hashtag' } | { readonly __typename: 'Post' };
    }>;
  };
  readonly channels: {
    readonly edges: ReadonlyArray<{
      readonly node: { readonly __typename: 'Hashtag' } | { readonly __typename: 'Post' } | { readonly __typename: 'User' } | { readonly id: string; readonly name: string; readonly access: ChannelAccess } & { readonly __typename: 'Channel' };
    }>;
  };
  readonly hashtags: {
    readonly edges: ReadonlyArray<{
      readonly node: { readonly __typename: 'Channel' } | { readonly __typename: 'Post' } | { readonly __typename: 'User' } | { readonly tag: string } & { readonly __typename: 'Hashtag' };
    }>;
  };
};
export const alsoFoundQuery = (
  "query($text:String!){people:search(text:$text type:USERS broad:true first:3){edges{node{__typename ...ListedUser}}}channels:search(text:$text type:CHANNELS first:5){edges{node{__typename ...on Channel{id name access}}}}hashtags:search(text:$text type:HASHTAGS first:3){edges{node{__typename ...on Hashtag{tag:name}}}}}" + listedUserFragment + userFragment + authorFragment
) as Operation<AlsoFoundQuery, { readonly text: string }>;

export type FoundAnnouncementsQuery = { readonly announcements: ReadonlyArray<Announcement> };
export const foundAnnouncementsQuery = (
  "query($text:String!){announcements(matching:$text){...Announcement}}" + announcementFragment
) as Operation<FoundAnnouncementsQuery, { readonly text: string }>;
