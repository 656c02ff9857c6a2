import { viewerOf } from '../../../gateway/context.ts';
import { waitForAtLeast } from '../../model/read-your-writes.ts';
import type { AtLeast } from '../../model/read-your-writes.ts';
import type { Context } from '../../model/context.ts';
import type { PostRow } from '../../model/post-row.ts';
import { when } from '../../../platform/maybe-promise.ts';
import type { FilterInput } from './apply-input.ts';
import type { Filter, FilterAction, FilterContext } from './filter.ts';
import { listFilters } from './list-filters.ts';
import type { ListedFilter } from './list-filters.ts';
import { createFilter, deleteFilter, updateFilter } from './service/manage.ts';
import { matchingFilters, matchingRules } from './service/matches.ts';
import { changeMutedWord } from './service/muted-words.ts';
import type { WordInput } from './service/muted-words.ts';
import { findRules } from './queries.ts';
import { effectiveMutedWords } from './rules.ts';

interface GraphqlFilterInput extends Omit<FilterInput, 'action' | 'contexts'> {
  readonly action?: Uppercase<FilterAction> | null;
  readonly contexts?: readonly Uppercase<FilterContext>[] | null;
}

const enums = {
  action: ({ action }: Filter) => action.toUpperCase(),
  contexts: ({ contexts }: Filter) => contexts.map((context) => context.toUpperCase()),
};

export const filters = {
  Query: {
    async mutedWords(_: unknown, { atLeast }: AtLeast, context: Context) {
      const viewerId = viewerOf(context);
      await waitForAtLeast(context, ['network'], atLeast);
      return effectiveMutedWords(await findRules(context.services.database, viewerId), context.services.clock.now());
    },

    async filters(_: unknown, { atLeast }: AtLeast, context: Context) {
      const viewerId = viewerOf(context);
      await waitForAtLeast(context, ['network'], atLeast);
      return listFilters(context.services.database, viewerId);
    },
  },

  Mutation: {
    muteWord: (_: unknown, { input }: { input: WordInput }, context: Context) => changeMutedWord(context, 'MuteWord', input),
    unmuteWord: (_: unknown, { input }: { input: WordInput }, context: Context) => changeMutedWord(context, 'UnmuteWord', input),
    createFilter: (_: unknown, { input }: { input: GraphqlFilterInput }, context: Context) => createFilter(context, readEnums(input)),
    updateFilter: (_: unknown, { input }: { input: GraphqlFilterInput & { id: string } }, context: Context) =>
      updateFilter(context, input.id, readEnums(input)),
    deleteFilter: (_: unknown, { input }: { input: { id: string; commandId?: string | null } }, context: Context) =>
      deleteFilter(context, input.id, input.commandId),
  },

  Post: {
    viewerMutedWords: (post: PostRow, _: unknown, context: Context) =>
      when(matchingRules(post, context), (rules) => effectiveMutedWords(rules, context.services.clock.now()).map(({ word }) => word)),
    viewerFilters: (post: PostRow, _: unknown, context: Context) => matchingFilters(post, context),
  },

  Filter: { ...enums, isMutedWord: ({ storedAs }: Partial<ListedFilter>) => storedAs === 'muted word' },

  FilterMatch: { ...enums, filterId: ({ id }: Filter) => id, keywords: ({ keywords }: Filter) => keywords.map(({ keyword }) => keyword) },
};

function readEnums({ action, contexts, ...others }: GraphqlFilterInput): FilterInput {
  return {
    ...others,
    action: action?.toLowerCase() as FilterAction | undefined,
    contexts: contexts?.map((context) => context.toLowerCase() as FilterContext),
  };
}
