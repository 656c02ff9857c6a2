// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { authorFragment, pageInfoFragment, type PageInfo, type User, userFragment } from '../../model/fragments.generated.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type FollowInput = { readonly commandId?: string | null; readonly handle: string };

export type LockInput = { readonly commandId?: string | null };

export type FollowRequestsQuery = {
  readonly page: {
    readonly edges: ReadonlyArray<{ readonly cursor: string; readonly node: User & { readonly bio: string } }>;
    readonly pageInfo: PageInfo;
  };
};
export const followRequestsQuery = (
  "query($first:Int$after:String){page:followRequests(first:$first after:$after){edges{cursor node{...User bio}}pageInfo{...PageInfo}}}" + userFragment + pageInfoFragment + authorFragment
) as Operation<FollowRequestsQuery, { readonly first?: number | null; readonly after?: string | null }>;

export type HasFollowRequestsQuery = {
  readonly followRequests: { readonly edges: ReadonlyArray<{ readonly cursor: string }> };
};
export const hasFollowRequestsQuery = (
  "{followRequests(first:1){edges{cursor}}}"
) as Operation<HasFollowRequestsQuery, Record<string, never>>;

export type AcceptFollowerMutation = {
  readonly result: {
    readonly user: User & { readonly followsViewer: boolean } | null;
    readonly viewer: { readonly followerCount: number } | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const acceptFollowerMutation = (
  "mutation($input:FollowInput!){result:acceptFollower(input:$input){user{...User followsViewer}viewer{followerCount}userErrors{...UserError}}}" + userFragment + userErrorFragment + authorFragment
) as Operation<AcceptFollowerMutation, { readonly input: FollowInput }>;

export type RemoveFollowerMutation = {
  readonly result: {
    readonly user: User & { readonly followsViewer: boolean } | null;
    readonly viewer: { readonly followerCount: number } | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const removeFollowerMutation = (
  "mutation($input:FollowInput!){result:removeFollower(input:$input){user{...User followsViewer}viewer{followerCount}userErrors{...UserError}}}" + userFragment + userErrorFragment + authorFragment
) as Operation<RemoveFollowerMutation, { readonly input: FollowInput }>;

export type LockAccountMutation = {
  readonly result: {
    readonly viewer: { readonly locked: boolean; readonly followerCount: number } | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const lockAccountMutation = (
  "mutation($input:LockInput!){result:lockAccount(input:$input){viewer{locked followerCount}userErrors{...UserError}}}" + userErrorFragment
) as Operation<LockAccountMutation, { readonly input: LockInput }>;

export type UnlockAccountMutation = {
  readonly result: {
    readonly viewer: { readonly locked: boolean; readonly followerCount: number } | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const unlockAccountMutation = (
  "mutation($input:LockInput!){result:unlockAccount(input:$input){viewer{locked followerCount}userErrors{...UserError}}}" + userErrorFragment
) as Operation<UnlockAccountMutation, { readonly input: LockInput }>;
