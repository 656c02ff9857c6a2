// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { authorFragment, listedUserFragment, pageInfoFragment, type UserPage, userFragment, userPageFragment } from '../../model/fragments.generated.ts';

export type FollowersQuery = { readonly parent: { readonly page: UserPage } | null };
export const followersQuery = (
  "query($handle:String!$first:Int$after:String){parent:user(handle:$handle){page:followers(first:$first after:$after){...UserPage}}}" + userPageFragment + listedUserFragment + pageInfoFragment + userFragment + authorFragment
) as Operation<FollowersQuery, {
  readonly handle: string;
  readonly first?: number | null;
  readonly after?: string | null;
}>;

export type FollowingQuery = { readonly parent: { readonly page: UserPage } | null };
export const followingQuery = (
  "query($handle:String!$first:Int$after:String){parent:user(handle:$handle){page:following(first:$first after:$after){...UserPage}}}" + userPageFragment + listedUserFragment + pageInfoFragment + userFragment + authorFragment
) as Operation<FollowingQuery, {
  readonly handle: string;
  readonly first?: number | null;
  readonly after?: string | null;
}>;

export type CurrentHandleQuery = { readonly user: { readonly handle: string } | null };
export const currentHandleQuery = (
  "query($handle:String!){user(handle:$handle){handle}}"
) as Operation<CurrentHandleQuery, { readonly handle: string }>;
