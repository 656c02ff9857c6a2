// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { moderatedUserFragment, type ModeratedUser } from '../evidence/fragments.generated.ts';
import { pageInfoFragment, type PageInfo } from '../../model/fragments.generated.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type GiveResetLinkInput = { readonly handle: string; readonly password?: string | null };

export type HandleChanger = 'MEMBER' | 'OPERATOR' | 'SERVER_KEY';

export type MemberRole = 'MODERATOR' | 'NONE' | 'OPERATOR';

export type MemberState = 'ACTIVE' | 'LIMITED' | 'SUSPENDED';

export type SetModeratorInput = {
  readonly commandId?: string | null;
  readonly handle: string;
  readonly moderator: boolean;
};

export type HandleChange = {
  readonly at: string;
  readonly from: string | null;
  readonly to: string | null;
  readonly madeBy: HandleChanger;
  readonly operator: string | null;
};
export const handleChangeFragment = "fragment HandleChange on HandleChange{at from to madeBy operator}";

export type SearchMembersQuery = {
  readonly parent: {
    readonly page: {
      readonly edges: ReadonlyArray<{ readonly node: ModeratedUser }>;
      readonly pageInfo: PageInfo;
    };
  };
};
export const searchMembersQuery = (
  "query($text:String$state:MemberState$role:MemberRole$joinedAfter:DateTime$invitedBy:String$first:Int$after:String){parent:moderation{page:members(text:$text state:$state role:$role joinedAfter:$joinedAfter invitedBy:$invitedBy first:$first after:$after){edges{node{...ModeratedUser}}pageInfo{...PageInfo}}}}" + moderatedUserFragment + pageInfoFragment
) as Operation<SearchMembersQuery, {
  readonly text?: string | null;
  readonly state?: MemberState | null;
  readonly role?: MemberRole | null;
  readonly joinedAfter?: string | null;
  readonly invitedBy?: string | null;
  readonly first?: number | null;
  readonly after?: string | null;
}>;

export type StaffHandlesQuery = { readonly moderation: { readonly staff: ReadonlyArray<{ readonly handle: string }> } };
export const staffHandlesQuery = (
  "{moderation{staff{handle}}}"
) as Operation<StaffHandlesQuery, Record<string, never>>;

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
