import { pageRange } from '../../../gateway/connections.ts';
import { waitForAtLeast } from '../../model/read-your-writes.ts';
import type { AtLeast } from '../../model/read-your-writes.ts';
import type { Context } from '../../model/context.ts';
import { findSuggestions } from './queries.ts';
import type { Suggestion } from './queries.ts';

export const suggestions = {
  Query: {
    async suggestions(_: unknown, args: { first: number | null } & AtLeast, context: Context) {
      const { database, logId, clock, suggested = [] } = context.services;
      const { count } = pageRange(args, 'suggestions', logId);
      await waitForAtLeast(context, ['network'], args.atLeast);
      return findSuggestions(database, context.viewerId, { count, chosen: suggested, now: clock.now() });
    },
  },

  Suggestion: {
    async followedBy({ through }: Suggestion, args: { first: number | null }, { loaders, services }: Context) {
      const some = through.slice(0, pageRange(args, 'suggestions', services.logId).count);
      return (await Promise.all(some.map((id) => loaders.users.load(id)))).filter((user) => user !== null);
    },
  },
};
