import type { Feature } from '../../model/feature.ts';

export const remoteContentFeature: Feature = {
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'it stores nothing' },
};
