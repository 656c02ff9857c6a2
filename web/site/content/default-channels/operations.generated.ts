// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type AddExistingMembersInput = { readonly id: string };

export type SetDefaultChannelInput = { readonly id: string; readonly isDefault: boolean };

export type DefaultChannelQuery = {
  readonly channel: {
    readonly isDefault: boolean;
    readonly enrollment: { readonly processed: number; readonly total: number; readonly isFinished: boolean } | null;
  } | null;
};
export const defaultChannelQuery = (
  "query($id:ID!){channel(id:$id){isDefault enrollment{processed total isFinished}}}"
) as Operation<DefaultChannelQuery, { readonly id: string }>;

export type SetDefaultChannelMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const setDefaultChannelMutation = (
  "mutation($input:SetDefaultChannelInput!){result:setDefaultChannel(input:$input){userErrors{...UserError}}}" + userErrorFragment
) as Operation<SetDefaultChannelMutation, { readonly input: SetDefaultChannelInput }>;

export type AddExistingMembersMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const addExistingMembersMutation = (
  "mutation($input:AddExistingMembersInput!){result:addExistingMembers(input:$input){userErrors{...UserError}}}" + userErrorFragment
) as Operation<AddExistingMembersMutation, { readonly input: AddExistingMembersInput }>;
