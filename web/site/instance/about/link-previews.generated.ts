// Generated from link-previews.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type LinkPreviewsSettingQuery = { readonly about: { readonly linkPreviews: boolean } };
export const linkPreviewsSettingQuery = (
  "{about{linkPreviews}}"
) as Operation<LinkPreviewsSettingQuery, Record<string, never>>;

export type SetLinkPreviewsMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const setLinkPreviewsMutation = (
  "mutation($enabled:Boolean!){result:setLinkPreviews(enabled:$enabled){userErrors{...UserError}}}" + userErrorFragment
) as Operation<SetLinkPreviewsMutation, { readonly enabled: boolean }>;
