// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { authorFragment, mediaFragment, pageInfoFragment, postContentFragment, postFragment, type PageInfo, type Post, type PostContent } from '../../model/fragments.generated.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type QuotePolicy = 'EVERYBODY' | 'FOLLOWERS' | 'NOBODY';

export type RevokeQuoteInput = { readonly commandId?: string | null; readonly id: string };

export type SetDefaultQuotePolicyInput = { readonly commandId?: string | null; readonly policy: QuotePolicy };

export type SetQuotePolicyInput = { readonly commandId?: string | null; readonly id: string; readonly policy: QuotePolicy };

export type QuoteCountQuery = { readonly post: { readonly quoteCount: number } | null };
export const quoteCountQuery = (
  "query($id:ID!){post(id:$id){quoteCount}}"
) as Operation<QuoteCountQuery, { readonly id: string }>;

export type QuotesQuery = {
  readonly parent: {
    readonly page: {
      readonly edges: ReadonlyArray<{ readonly cursor: string; readonly node: Post }>;
      readonly pageInfo: PageInfo;
    };
  } | null;
};
export const quotesQuery = (
  "query($id:ID!$first:Int$after:String){parent:post(id:$id){page:quotes(first:$first after:$after){edges{cursor node{...Post}}pageInfo{...PageInfo}}}}" + postFragment + pageInfoFragment + postContentFragment + authorFragment + mediaFragment
) as Operation<QuotesQuery, { readonly id: string; readonly first?: number | null; readonly after?: string | null }>;

export type RevokeQuoteMutation = {
  readonly result: { readonly post: PostContent | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const revokeQuoteMutation = (
  "mutation($input:RevokeQuoteInput!){result:revokeQuote(input:$input){post{...PostContent}userErrors{...UserError}}}" + postContentFragment + userErrorFragment + mediaFragment
) as Operation<RevokeQuoteMutation, { readonly input: RevokeQuoteInput }>;

export type RevokeHiddenQuotesMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const revokeHiddenQuotesMutation = (
  "mutation($id:ID!){result:revokeHiddenQuotes(id:$id){userErrors{...UserError}}}" + userErrorFragment
) as Operation<RevokeHiddenQuotesMutation, { readonly id: string }>;

export type DefaultQuotePolicyQuery = { readonly defaultQuotePolicy: QuotePolicy };
export const defaultQuotePolicyQuery = (
  "{defaultQuotePolicy}"
) as Operation<DefaultQuotePolicyQuery, Record<string, never>>;

export type SetQuotePolicyMutation = {
  readonly result: { readonly post: PostContent | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const setQuotePolicyMutation = (
  "mutation($input:SetQuotePolicyInput!){result:setQuotePolicy(input:$input){post{...PostContent}userErrors{...UserError}}}" + postContentFragment + userErrorFragment + mediaFragment
) as Operation<SetQuotePolicyMutation, { readonly input: SetQuotePolicyInput }>;

export type SetDefaultQuotePolicyMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const setDefaultQuotePolicyMutation = (
  "mutation($input:SetDefaultQuotePolicyInput!){result:setDefaultQuotePolicy(input:$input){userErrors{...UserError}}}" + userErrorFragment
) as Operation<SetDefaultQuotePolicyMutation, { readonly input: SetDefaultQuotePolicyInput }>;
