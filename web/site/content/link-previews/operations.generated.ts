// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { mediaFragment, postContentFragment, type PostContent } from '../../model/fragments.generated.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type RemoveLinkPreviewInput = { readonly commandId?: string | null; readonly id: string };

export type RemoveLinkPreviewMutation = {
  readonly result: { readonly post: PostContent | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const removeLinkPreviewMutation = (
  "mutation($input:RemoveLinkPreviewInput!){result:removeLinkPreview(input:$input){post{...PostContent}userErrors{...UserError}}}" + postContentFragment + userErrorFragment + mediaFragment
) as Operation<RemoveLinkPreviewMutation, { readonly input: RemoveLinkPreviewInput }>;
