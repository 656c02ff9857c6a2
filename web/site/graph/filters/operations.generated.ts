// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type CreateFilterInput = {
  readonly action?: FilterAction | null;
  readonly commandId?: string | null;
  readonly contexts?: ReadonlyArray<FilterContext> | null;
  readonly keywords?: ReadonlyArray<FilterKeywordInput> | null;
  readonly seconds?: number | null;
  readonly title: string;
};

export type DeleteFilterInput = { readonly commandId?: string | null; readonly id: string };

export type FilterAction = 'BLUR' | 'HIDE' | 'WARN';

export type FilterContext = 'ACCOUNT' | 'HOME' | 'NOTIFICATIONS' | 'PUBLIC' | 'THREAD';

export type FilterKeywordInput = {
  readonly id?: string | null;
  readonly keyword: string;
  readonly wholeWord?: boolean | null;
};

export type MuteWordInput = {
  readonly commandId?: string | null;
  readonly seconds?: number | null;
  readonly word: string;
};

export type UpdateFilterInput = {
  readonly action?: FilterAction | null;
  readonly commandId?: string | null;
  readonly contexts?: ReadonlyArray<FilterContext> | null;
  readonly id: string;
  readonly keywords?: ReadonlyArray<FilterKeywordInput> | null;
  readonly removeKeywordIds?: ReadonlyArray<string> | null;
  readonly seconds?: number | null;
  readonly title?: string | null;
};

export type PreferencesQuery = {
  readonly privacy: {
    readonly strangersApart: boolean;
    readonly notSuggested: boolean;
    readonly hidesReadMarks: boolean;
  };
  readonly filters: ReadonlyArray<{
    readonly id: string;
    readonly title: string;
    readonly action: FilterAction;
    readonly contexts: ReadonlyArray<FilterContext>;
    readonly expiresAt: string | null;
    readonly isMutedWord: boolean;
    readonly keywords: ReadonlyArray<{ readonly id: string; readonly keyword: string; readonly wholeWord: boolean }>;
  }>;
};
export const preferencesQuery = (
  "query($atLeast:Position){privacy(atLeast:$atLeast){strangersApart notSuggested hidesReadMarks}filters(atLeast:$atLeast){id title action contexts expiresAt isMutedWord keywords{id keyword wholeWord}}}"
) as Operation<PreferencesQuery, { readonly atLeast?: string | null }>;

export type MuteWordMutation = {
  readonly result: { readonly position: string | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const muteWordMutation = (
  "mutation($input:MuteWordInput!){result:muteWord(input:$input){position userErrors{...UserError}}}" + userErrorFragment
) as Operation<MuteWordMutation, { readonly input: MuteWordInput }>;

export type CreateFilterMutation = {
  readonly result: { readonly position: string | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const createFilterMutation = (
  "mutation($input:CreateFilterInput!){result:createFilter(input:$input){position userErrors{...UserError}}}" + userErrorFragment
) as Operation<CreateFilterMutation, { readonly input: CreateFilterInput }>;

export type UpdateFilterMutation = {
  readonly result: { readonly position: string | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const updateFilterMutation = (
  "mutation($input:UpdateFilterInput!){result:updateFilter(input:$input){position userErrors{...UserError}}}" + userErrorFragment
) as Operation<UpdateFilterMutation, { readonly input: UpdateFilterInput }>;

export type DeleteFilterMutation = {
  readonly result: { readonly position: string | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const deleteFilterMutation = (
  "mutation($input:DeleteFilterInput!){result:deleteFilter(input:$input){position userErrors{...UserError}}}" + userErrorFragment
) as Operation<DeleteFilterMutation, { readonly input: DeleteFilterInput }>;
