import type { Feature } from '../../model/feature.ts';
import type { SearchIndexReader } from './index-reader.ts';
import type { PopularityCache } from './popular.ts';
import { channelNames, userWords } from './tables.ts';

export const searchFeature: Feature = {
  // The index for posts has its own projection: see `projection.ts`.
  tables: [userWords, channelNames],
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'it is derived from other features' },
};

declare module '../../model/context.ts' {
  interface NetworkServices {
    readonly popular: PopularityCache;
    readonly searchIndex: SearchIndexReader;
  }
}
