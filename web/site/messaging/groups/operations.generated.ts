// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type AddGroupMembersInput = {
  readonly commandId?: string | null;
  readonly handles: ReadonlyArray<string>;
  readonly id: string;
};

export type LeaveGroupInput = { readonly commandId?: string | null; readonly id: string };

export type RemoveGroupMemberInput = { readonly commandId?: string | null; readonly handle: string; readonly id: string };

export type RenameGroupInput = { readonly commandId?: string | null; readonly id: string; readonly name: string };

export type RenameGroupMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const renameGroupMutation = (
  "mutation($input:RenameGroupInput!){result:renameGroup(input:$input){userErrors{...UserError}}}" + userErrorFragment
) as Operation<RenameGroupMutation, { readonly input: RenameGroupInput }>;

export type AddGroupMembersMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const addGroupMembersMutation = (
  "mutation($input:AddGroupMembersInput!){result:addGroupMembers(input:$input){userErrors{...UserError}}}" + userErrorFragment
) as Operation<AddGroupMembersMutation, { readonly input: AddGroupMembersInput }>;

export type LeaveGroupMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const leaveGroupMutation = (
  "mutation($input:LeaveGroupInput!){result:leaveGroup(input:$input){userErrors{...UserError}}}" + userErrorFragment
) as Operation<LeaveGroupMutation, { readonly input: LeaveGroupInput }>;

export type AllowGroupRejoinMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const allowGroupRejoinMutation = (
  "mutation($id:ID!$allowed:Boolean!){result:allowGroupRejoin(id:$id allowed:$allowed){userErrors{...UserError}}}" + userErrorFragment
) as Operation<AllowGroupRejoinMutation, { readonly id: string; readonly allowed: boolean }>;

export type RemoveGroupMemberMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const removeGroupMemberMutation = (
  "mutation($input:RemoveGroupMemberInput!){result:removeGroupMember(input:$input){userErrors{...UserError}}}" + userErrorFragment
) as Operation<RemoveGroupMemberMutation, { readonly input: RemoveGroupMemberInput }>;
