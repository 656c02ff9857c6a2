import { resolveIf } from '../../../gateway/graphql/site-resolver.ts';
import { when } from '../../../platform/maybe-promise.ts';
import { toEnum } from '../../model/graphql/enums.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { listForbiddenInteractions } from './service.ts';

export const resolvers = {
  Post: {
    viewerForbiddenInteractions: resolveIf(
      (post) => post.remote,
      (post, _, context) => when(listForbiddenInteractions(context, post), (all) => all.map((each) => toEnum(each))),
      () => [],
    ),
  },
} satisfies Resolvers;
