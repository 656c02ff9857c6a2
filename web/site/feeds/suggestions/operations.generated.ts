// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { authorFragment, type User, userFragment } from '../../model/fragments.generated.ts';

export type SuggestionSource = 'CHOSEN' | 'FRIENDS' | 'INVITER' | 'NEW_MEMBERS' | 'POPULAR';

export type SuggestionsQuery = {
  readonly viewer: { readonly followingCount: number } | null;
  readonly suggestions: ReadonlyArray<{
    readonly source: SuggestionSource;
    readonly user: User;
    readonly followedBy: ReadonlyArray<{ readonly handle: string; readonly name: string }>;
  }>;
};
export const suggestionsQuery = (
  "{viewer{followingCount}suggestions(first:15){source user{...User}followedBy(first:2){handle name}}}" + userFragment + authorFragment
) as Operation<SuggestionsQuery, Record<string, never>>;
