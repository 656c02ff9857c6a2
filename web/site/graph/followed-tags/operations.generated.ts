// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type FollowTagInput = { readonly commandId?: string | null; readonly tag: string };

export type FollowsTagQuery = { readonly followsTag: boolean };
export const followsTagQuery = (
  "query($tag:String!){followsTag(tag:$tag)}"
) as Operation<FollowsTagQuery, { readonly tag: string }>;

export type FollowTagMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const followTagMutation = (
  "mutation($input:FollowTagInput!){result:followTag(input:$input){userErrors{...UserError}}}" + userErrorFragment
) as Operation<FollowTagMutation, { readonly input: FollowTagInput }>;

export type UnfollowTagMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const unfollowTagMutation = (
  "mutation($input:FollowTagInput!){result:unfollowTag(input:$input){userErrors{...UserError}}}" + userErrorFragment
) as Operation<UnfollowTagMutation, { readonly input: FollowTagInput }>;
