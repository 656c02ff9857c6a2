// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { authorFragment, type User, userFragment } from '../../model/fragments.generated.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type DeletePostInput = { readonly commandId?: string | null; readonly id: string };

export type CompleteMentionQuery = {
  readonly post: { readonly author: User; readonly othersInTalk: ReadonlyArray<User> } | null;
  readonly search: {
    readonly edges: ReadonlyArray<{
      readonly node: User & { readonly __typename: 'User' } | { readonly __typename: 'Channel' } | { readonly __typename: 'Hashtag' } | { readonly __typename: 'Post' };
    }>;
  };
};
export const completeMentionQuery = (
  "query($text:String!$first:Int$parentId:ID!){post(id:$parentId){author{...User}othersInTalk{...User}}search(text:$text type:USERS first:$first){edges{node{__typename ...User}}}}" + userFragment + authorFragment
) as Operation<CompleteMentionQuery, { readonly text: string; readonly first?: number | null; readonly parentId: string }>;

export type CompleteHashtagQuery = {
  readonly search: {
    readonly edges: ReadonlyArray<{
      readonly node: { readonly __typename: 'Channel' } | { readonly __typename: 'Post' } | { readonly __typename: 'User' } | { readonly name: string; readonly postCount: number } & { readonly __typename: 'Hashtag' };
    }>;
  };
};
export const completeHashtagQuery = (
  "query($text:String!$first:Int){search(text:$text type:HASHTAGS first:$first){edges{node{__typename ...on Hashtag{name postCount}}}}}"
) as Operation<CompleteHashtagQuery, { readonly text: string; readonly first?: number | null }>;

export type DeletePostMutation = {
  readonly result: { readonly deletedId: string | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const deletePostMutation = (
  "mutation($input:DeletePostInput!){result:deletePost(input:$input){deletedId userErrors{...UserError}}}" + userErrorFragment
) as Operation<DeletePostMutation, { readonly input: DeletePostInput }>;
