// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import type { User } from '../../model/fragments.generated.ts';
import { userFragment } from '../../model/fragments.generated.ts';

export type SuggestionsQuery = {
  readonly suggestions: ReadonlyArray<{
    readonly user: User;
    readonly followedBy: ReadonlyArray<{ readonly handle: string; readonly name: string }>;
  }>;
};
export const suggestionsQuery = (
  "{suggestions(first:15){user{...User}followedBy(first:2){handle name}}}" + userFragment
) as Operation<SuggestionsQuery, Record<string, never>>;
