// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { ModeratedUser } from '../evidence/fragments.generated.ts';
import type { Operation } from '../../../base/operation.ts';
import type { UserError } from '../../model/operations.generated.ts';
import { moderatedUserFragment } from '../evidence/fragments.generated.ts';
import { userErrorFragment } from '../../model/operations.generated.ts';

export type GiveResetLinkInput = { readonly handle: string; readonly password?: string | null };

export type SetModeratorInput = {
  readonly commandId?: string | null;
  readonly handle: string;
  readonly moderator: boolean;
};

export type StaffQuery = { readonly moderation: { readonly staff: ReadonlyArray<ModeratedUser> } };
export const staffQuery = (
  "{moderation{staff{...ModeratedUser}}}" + moderatedUserFragment
) as Operation<StaffQuery, Record<string, never>>;

export type SetModeratorMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const setModeratorMutation = (
  "mutation($input:SetModeratorInput!){result:setModerator(input:$input){userErrors{...UserError}}}" + userErrorFragment
) as Operation<SetModeratorMutation, { readonly input: SetModeratorInput }>;

export type GiveResetLinkMutation = {
  readonly result: { readonly url: string | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const giveResetLinkMutation = (
  "mutation($input:GiveResetLinkInput!){result:giveResetLink(input:$input){url userErrors{...UserError}}}" + userErrorFragment
) as Operation<GiveResetLinkMutation, { readonly input: GiveResetLinkInput }>;
