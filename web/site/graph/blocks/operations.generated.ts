// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { authorFragment, listedUserFragment, pageInfoFragment, type ListedUser, type PageInfo, userFragment } from '../../model/fragments.generated.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type BlockInput = { readonly commandId?: string | null; readonly handle: string };

export type FollowInput = { readonly commandId?: string | null; readonly handle: string };

export type MuteInput = {
  readonly commandId?: string | null;
  readonly handle: string;
  readonly seconds?: number | null;
};

export type SuspendedRelation = 'FOLLOWERS' | 'FOLLOWING' | 'REQUESTS';

export type SuspendedAccount = {
  readonly id: string;
  readonly handle: string;
  readonly followsViewer: boolean;
  readonly requestedViewer: boolean;
  readonly viewerFollows: boolean;
  readonly viewerRequested: boolean;
  readonly viewerBlocks: boolean;
  readonly viewerMutes: boolean;
};
export const suspendedAccountFragment = "fragment SuspendedAccount on SuspendedAccount{id handle followsViewer requestedViewer viewerFollows viewerRequested viewerBlocks viewerMutes}";

export type BlockedUsersQuery = {
  readonly page: {
    readonly edges: ReadonlyArray<{
      readonly cursor: string;
      readonly node: ListedUser & { readonly viewerMutesUntil: string | null };
    }>;
    readonly pageInfo: PageInfo;
  };
};
export const blockedUsersQuery = (
  "query($first:Int$after:String){page:blockedUsers(first:$first after:$after){edges{cursor node{...ListedUser viewerMutesUntil}}pageInfo{...PageInfo}}}" + listedUserFragment + pageInfoFragment + userFragment + authorFragment
) as Operation<BlockedUsersQuery, { readonly first?: number | null; readonly after?: string | null }>;

export type MutedUsersQuery = {
  readonly page: {
    readonly edges: ReadonlyArray<{
      readonly cursor: string;
      readonly node: ListedUser & { readonly viewerMutesUntil: string | null };
    }>;
    readonly pageInfo: PageInfo;
  };
};
export const mutedUsersQuery = (
  "query($first:Int$after:String){page:mutedUsers(first:$first after:$after){edges{cursor node{...ListedUser viewerMutesUntil}}pageInfo{...PageInfo}}}" + listedUserFragment + pageInfoFragment + userFragment + authorFragment
) as Operation<MutedUsersQuery, { readonly first?: number | null; readonly after?: string | null }>;

export type SuspendedAccountQuery = { readonly account: SuspendedAccount | null };
export const suspendedAccountQuery = (
  "query($handle:String!){account:suspendedAccount(idOrHandle:$handle){...SuspendedAccount}}" + suspendedAccountFragment
) as Operation<SuspendedAccountQuery, { readonly handle: string }>;

export type SuspendedAccountsQuery = { readonly accounts: ReadonlyArray<SuspendedAccount> };
export const suspendedAccountsQuery = (
  "query($among:SuspendedRelation!$first:Int$after:String){accounts:suspendedAccounts(among:$among first:$first after:$after){...SuspendedAccount}}" + suspendedAccountFragment
) as Operation<SuspendedAccountsQuery, {
  readonly among: SuspendedRelation;
  readonly first?: number | null;
  readonly after?: string | null;
}>;

export type RemoveSuspendedFollowerMutation = {
  readonly result: {
    readonly viewer: { readonly followerCount: number; readonly followingCount: number } | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const removeSuspendedFollowerMutation = (
  "mutation($input:FollowInput!){result:removeFollower(input:$input){viewer{followerCount followingCount}userErrors{...UserError}}}" + userErrorFragment
) as Operation<RemoveSuspendedFollowerMutation, { readonly input: FollowInput }>;

export type UnfollowSuspendedMutation = {
  readonly result: {
    readonly viewer: { readonly followerCount: number; readonly followingCount: number } | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const unfollowSuspendedMutation = (
  "mutation($input:FollowInput!){result:unfollow(input:$input){viewer{followerCount followingCount}userErrors{...UserError}}}" + userErrorFragment
) as Operation<UnfollowSuspendedMutation, { readonly input: FollowInput }>;

export type MuteSuspendedMutation = {
  readonly result: {
    readonly viewer: { readonly followerCount: number; readonly followingCount: number } | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const muteSuspendedMutation = (
  "mutation($input:MuteInput!){result:mute(input:$input){viewer{followerCount followingCount}userErrors{...UserError}}}" + userErrorFragment
) as Operation<MuteSuspendedMutation, { readonly input: MuteInput }>;

export type UnmuteSuspendedMutation = {
  readonly result: {
    readonly viewer: { readonly followerCount: number; readonly followingCount: number } | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const unmuteSuspendedMutation = (
  "mutation($input:MuteInput!){result:unmute(input:$input){viewer{followerCount followingCount}userErrors{...UserError}}}" + userErrorFragment
) as Operation<UnmuteSuspendedMutation, { readonly input: MuteInput }>;

export type BlockSuspendedMutation = {
  readonly result: {
    readonly viewer: { readonly followerCount: number; readonly followingCount: number } | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const blockSuspendedMutation = (
  "mutation($input:BlockInput!){result:block(input:$input){viewer{followerCount followingCount}userErrors{...UserError}}}" + userErrorFragment
) as Operation<BlockSuspendedMutation, { readonly input: BlockInput }>;

export type UnblockSuspendedMutation = {
  readonly result: {
    readonly viewer: { readonly followerCount: number; readonly followingCount: number } | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const unblockSuspendedMutation = (
  "mutation($input:BlockInput!){result:unblock(input:$input){viewer{followerCount followingCount}userErrors{...UserError}}}" + userErrorFragment
) as Operation<UnblockSuspendedMutation, { readonly input: BlockInput }>;
