import { when } from '../../../platform/maybe-promise.ts';
import { toEnum } from '../../model/graphql/enums.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { listForbiddenInteractions } from './service.ts';

export const resolvers = {
  Post: {
    viewerForbiddenInteractions: (post, _, context) =>
      when(listForbiddenInteractions(context, post), (all) => all.map((each) => toEnum(each))),
  },
} satisfies Resolvers;
