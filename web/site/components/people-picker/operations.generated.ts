// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { authorFragment, listedUserFragment, type ListedUser, type User, userFragment } from '../../model/fragments.generated.ts';

export type FollowedRecipientsQuery = {
  readonly viewer: { readonly following: { readonly edges: ReadonlyArray<{ readonly node: User }> } } | null;
};
export const followedRecipientsQuery = (
  "{viewer{following(first:6){edges{node{...User}}}}}" + userFragment + authorFragment
) as Operation<FollowedRecipientsQuery, Record<string, never>>;

export type SearchRecipientsQuery = {
  readonly search: {
    readonly edges: ReadonlyArray<{
      readonly node: ListedUser & { readonly __typename: 'User' } | { readonly __typename: 'Channel' } | { readonly __typename: 'Hashtag' } | { readonly __typename: 'Post' };
    }>;
  };
};
export const searchRecipientsQuery = (
  "query($text:String!){search(text:$text type:USERS first:6){edges{node{__typename ...ListedUser}}}}" + listedUserFragment + userFragment + authorFragment
) as Operation<SearchRecipientsQuery, { readonly text: string }>;
