// Generated from logo.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type SetSiteLogoMutation = {
  readonly result: {
    readonly about: { readonly logoUrl: string | null };
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const setSiteLogoMutation = (
  "mutation($mediaId:ID){result:setSiteLogo(mediaId:$mediaId){about{logoUrl}userErrors{...UserError}}}" + userErrorFragment
) as Operation<SetSiteLogoMutation, { readonly mediaId?: string | null }>;
