import type { Feature } from '../../../model/feature.ts';

export const peersFeature: Feature = {
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'it stores nothing' },
};
