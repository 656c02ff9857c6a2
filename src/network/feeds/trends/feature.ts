import type { Feature } from '../../model/feature.ts';
import { trendCommands } from './commands.ts';
import { trendEvents } from './events.ts';
import { removedTrends } from './table.ts';

export const trendsFeature: Feature<'trends'> = {
  events: trendEvents,
  commands: [trendCommands],
  tables: [removedTrends],
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'it stores only the decisions of staff' },
};

declare module '../../model/feature.ts' {
  interface FeatureTypes {
    trends: { events: typeof trendEvents; commands: [typeof trendCommands] };
  }
}
