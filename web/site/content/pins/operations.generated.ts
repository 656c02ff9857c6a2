// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type PinInput = { readonly commandId?: string | null; readonly id: string };

export type PinMutation = {
  readonly result: {
    readonly post: { readonly author: { readonly pinnedPosts: ReadonlyArray<{ readonly id: string }> } } | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const pinMutation = (
  "mutation($input:PinInput!){result:pin(input:$input){post{author{pinnedPosts{id}}}userErrors{...UserError}}}" + userErrorFragment
) as Operation<PinMutation, { readonly input: PinInput }>;

export type UnpinMutation = {
  readonly result: {
    readonly post: { readonly author: { readonly pinnedPosts: ReadonlyArray<{ readonly id: string }> } } | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const unpinMutation = (
  "mutation($input:PinInput!){result:unpin(input:$input){post{author{pinnedPosts{id}}}userErrors{...UserError}}}" + userErrorFragment
) as Operation<UnpinMutation, { readonly input: PinInput }>;
