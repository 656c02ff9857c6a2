// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import type { Person } from '../../model/fragments.generated.ts';
import { personFragment } from '../../model/fragments.generated.ts';

export type SuggestionsQuery = {
  readonly suggestions: ReadonlyArray<{
    readonly user: Person;
    readonly followedBy: ReadonlyArray<{ readonly handle: string; readonly name: string }>;
  }>;
};
export const suggestionsQuery = (
  "{suggestions(first:15){user{...Person}followedBy(first:2){handle name}}}" + personFragment
) as Operation<SuggestionsQuery, Record<string, never>>;
