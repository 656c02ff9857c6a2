// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { relationshipFragment, type Relationship } from '../../model/fragments.generated.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type SetFollowOptionsInput = {
  readonly commandId?: string | null;
  readonly handle: string;
  readonly hideReposts?: boolean | null;
  readonly notify?: boolean | null;
};

export type SetFollowOptionsMutation = {
  readonly result: { readonly user: Relationship | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const setFollowOptionsMutation = (
  "mutation($input:SetFollowOptionsInput!){result:setFollowOptions(input:$input){user{...Relationship}userErrors{...UserError}}}" + relationshipFragment + userErrorFragment
) as Operation<SetFollowOptionsMutation, { readonly input: SetFollowOptionsInput }>;
