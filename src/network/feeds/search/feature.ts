import type { Feature } from '../../model/feature.ts';
import type { PopularityCache } from './popular.ts';
import { postWords, historyWords, userWords } from './tables.ts';

export const searchFeature: Feature = {
  tables: [postWords, historyWords, userWords],
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'it is derived from other features' },
};

declare module '../../model/context.ts' {
  interface NetworkServices {
    readonly popular: PopularityCache;
  }
}
