// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';

export type FollowTagInput = { readonly commandId?: string | null; readonly tag: string };

export type FollowsTagQuery = { readonly followsTag: boolean };
export const followsTagQuery = (
  "query($tag:String!){followsTag(tag:$tag)}"
) as Operation<FollowsTagQuery, { readonly tag: string }>;

export type FollowTagMutation = {
  readonly result: {
    readonly userErrors: ReadonlyArray<{ readonly code: string; readonly message: string }>;
  };
};
export const followTagMutation = (
  "mutation($input:FollowTagInput!){result:followTag(input:$input){userErrors{code message}}}"
) as Operation<FollowTagMutation, { readonly input: FollowTagInput }>;

export type UnfollowTagMutation = {
  readonly result: {
    readonly userErrors: ReadonlyArray<{ readonly code: string; readonly message: string }>;
  };
};
export const unfollowTagMutation = (
  "mutation($input:FollowTagInput!){result:unfollowTag(input:$input){userErrors{code message}}}"
) as Operation<UnfollowTagMutation, { readonly input: FollowTagInput }>;
