import { when } from '../../../platform/maybe-promise.ts';
import { fromEnum, toEnum } from '../../model/graphql/enums.ts';
import { toPayload } from '../../model/graphql/payload.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import type { UpdateFilterInput } from '../../model/graphql/schema.generated.ts';
import type { FilterInput } from './apply-input.ts';
import type { Filter } from './filter.ts';
import type { ListedFilter } from './list-filters.ts';
import { effectiveMutedWords } from './rules.ts';
import { createFilter, deleteFilter, getFilters, updateFilter } from './service/manage.ts';
import { matchingFilters, matchingRules } from './service/matches.ts';
import { listMutedWords, muteWord, unmuteWord } from './service/muted-words.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    Filter: Filter & Partial<ListedFilter>;
    FilterMatch: Filter;
  }
}

const enums = {
  action: ({ action }: Filter) => toEnum(action),
  contexts: ({ contexts }: Filter) => contexts.map(toEnum),
};

export const resolvers = {
  Query: {
    mutedWords: (_, args, context) => listMutedWords(context, args),
    filters: (_, args, context) => getFilters(context, args),
  },

  Mutation: {
    muteWord: (_, { input }, context) => toPayload(muteWord(context, input)),
    unmuteWord: (_, { input }, context) => toPayload(unmuteWord(context, input)),
    createFilter: (_, { input }, context) => toPayload(createFilter(context, readEnums(input))),
    updateFilter: (_, { input }, context) => toPayload(updateFilter(context, input.id, readEnums(input))),
    deleteFilter: (_, { input }, context) => toPayload(deleteFilter(context, input.id, input.commandId)),
  },

  Post: {
    viewerMutedWords: (post, _, context) =>
      when(matchingRules(post, context), (rules) => effectiveMutedWords(rules, context.services.clock.now()).map(({ word }) => word)),
    viewerFilters: (post, _, context) => matchingFilters(post, context),
  },

  Filter: { ...enums, isMutedWord: ({ storedAs }) => storedAs === 'muted word' },

  FilterMatch: { ...enums, filterId: ({ id }) => id, keywords: ({ keywords }) => keywords.map(({ keyword }) => keyword) },
} satisfies Resolvers;

function readEnums({ action, contexts, ...others }: Omit<UpdateFilterInput, 'id'>): FilterInput {
  return { ...others, action: action && fromEnum(action), contexts: contexts?.map(fromEnum) };
}
