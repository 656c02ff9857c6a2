import type { Feature } from '../../model/feature.ts';

/** The lists of the site's people: the member directory, the staff, and the staff's own search of all accounts. */
export const directoryFeature: Feature = {
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'it is derived from other features' },
};
