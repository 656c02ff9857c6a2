// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type SetPrivateNoteInput = { readonly commandId?: string | null; readonly handle: string; readonly text: string };

export type PrivateNoteQuery = { readonly user: { readonly privateNote: string | null } | null };
export const privateNoteQuery = (
  "query($handle:String!){user(handle:$handle){privateNote}}"
) as Operation<PrivateNoteQuery, { readonly handle: string }>;

export type SetPrivateNoteMutation = {
  readonly result: {
    readonly user: { readonly id: string } | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const setPrivateNoteMutation = (
  "mutation($input:SetPrivateNoteInput!){result:setPrivateNote(input:$input){user{id}userErrors{...UserError}}}" + userErrorFragment
) as Operation<SetPrivateNoteMutation, { readonly input: SetPrivateNoteInput }>;
