// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { relationshipFragment, type Relationship } from '../../model/fragments.generated.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type BlockInput = { readonly commandId?: string | null; readonly handle: string };

export type FollowInput = { readonly commandId?: string | null; readonly handle: string };

export type MuteInput = {
  readonly commandId?: string | null;
  readonly handle: string;
  readonly seconds?: number | null;
};

export type FollowMutation = {
  readonly result: { readonly user: Relationship | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const followMutation = (
  "mutation($input:FollowInput!){result:follow(input:$input){user{...Relationship}userErrors{...UserError}}}" + relationshipFragment + userErrorFragment
) as Operation<FollowMutation, { readonly input: FollowInput }>;

export type UnfollowMutation = {
  readonly result: { readonly user: Relationship | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const unfollowMutation = (
  "mutation($input:FollowInput!){result:unfollow(input:$input){user{...Relationship}userErrors{...UserError}}}" + relationshipFragment + userErrorFragment
) as Operation<UnfollowMutation, { readonly input: FollowInput }>;

export type BlockMutation = {
  readonly result: { readonly user: Relationship | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const blockMutation = (
  "mutation($input:BlockInput!){result:block(input:$input){user{...Relationship}userErrors{...UserError}}}" + relationshipFragment + userErrorFragment
) as Operation<BlockMutation, { readonly input: BlockInput }>;

export type UnblockMutation = {
  readonly result: { readonly user: Relationship | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const unblockMutation = (
  "mutation($input:BlockInput!){result:unblock(input:$input){user{...Relationship}userErrors{...UserError}}}" + relationshipFragment + userErrorFragment
) as Operation<UnblockMutation, { readonly input: BlockInput }>;

export type MuteMutation = {
  readonly result: { readonly user: Relationship | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const muteMutation = (
  "mutation($input:MuteInput!){result:mute(input:$input){user{...Relationship}userErrors{...UserError}}}" + relationshipFragment + userErrorFragment
) as Operation<MuteMutation, { readonly input: MuteInput }>;

export type UnmuteMutation = {
  readonly result: { readonly user: Relationship | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const unmuteMutation = (
  "mutation($input:MuteInput!){result:unmute(input:$input){user{...Relationship}userErrors{...UserError}}}" + relationshipFragment + userErrorFragment
) as Operation<UnmuteMutation, { readonly input: MuteInput }>;
