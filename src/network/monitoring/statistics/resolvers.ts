import type { RunRow } from '../../../projections/statistics/queries.ts';
import type { Resolvers } from '../../model/graphql/resolvers.ts';
import { getStatistics, listRuns, visibleRates, watchThroughput, type Totals } from './service.ts';

declare module '../../model/graphql/sources.ts' {
  interface Sources {
    Statistics: Totals;
    Run: RunRow;
  }
}

const speed = ({ amount, elapsedSeconds }: Totals) => (elapsedSeconds === 0 ? 0 : amount / elapsedSeconds);

export const resolvers = {
  Query: {
    statistics: (_, args, context) => getStatistics(context, args),
  },

  Subscription: {
    throughput: (_, { everyMs }, context) => watchThroughput(context, everyMs),
  },

  Statistics: {
    speed,
    runs: (_, args, context) => listRuns(context, args),
  },

  Run: {
    speed,
    label: ({ label }) => (label === '' ? null : label),
    byType: ({ byType }, _, context) => visibleRates(context, byType),
  },

  ThroughputSample: {
    byType: ({ byType }, _, context) => visibleRates(context, byType),
  },
} satisfies Resolvers;
