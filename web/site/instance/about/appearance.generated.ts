// Generated from appearance.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type AccentColorQuery = { readonly about: { readonly accentColor: string | null } };
export const accentColorQuery = (
  "{about{accentColor}}"
) as Operation<AccentColorQuery, Record<string, never>>;

export type SetSiteLogoMutation = {
  readonly result: {
    readonly about: { readonly logoUrl: string | null; readonly wideLogoUrl: string | null };
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const setSiteLogoMutation = (
  "mutation($mediaId:ID){result:setSiteLogo(mediaId:$mediaId){about{logoUrl wideLogoUrl}userErrors{...UserError}}}" + userErrorFragment
) as Operation<SetSiteLogoMutation, { readonly mediaId?: string | null }>;

export type SetSiteCoverMutation = {
  readonly result: {
    readonly about: { readonly coverUrl: string | null };
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const setSiteCoverMutation = (
  "mutation($mediaId:ID){result:setSiteCover(mediaId:$mediaId){about{coverUrl}userErrors{...UserError}}}" + userErrorFragment
) as Operation<SetSiteCoverMutation, { readonly mediaId?: string | null }>;

export type SetAccentColorMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const setAccentColorMutation = (
  "mutation($color:String){result:setAccentColor(color:$color){userErrors{...UserError}}}" + userErrorFragment
) as Operation<SetAccentColorMutation, { readonly color?: string | null }>;
