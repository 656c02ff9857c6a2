import type { Feature } from '../../model/feature.ts';

export const statisticsFeature: Feature = {
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'it stores nothing about users' },
};
