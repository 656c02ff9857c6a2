// Generated from close.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { mediaFragment, postContentFragment, type PostContent } from '../../model/fragments.generated.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type ClosePollInput = { readonly commandId?: string | null; readonly id: string };

export type ClosePollMutation = {
  readonly result: { readonly post: PostContent | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const closePollMutation = (
  "mutation($input:ClosePollInput!){result:closePoll(input:$input){post{...PostContent}userErrors{...UserError}}}" + postContentFragment + userErrorFragment + mediaFragment
) as Operation<ClosePollMutation, { readonly input: ClosePollInput }>;
