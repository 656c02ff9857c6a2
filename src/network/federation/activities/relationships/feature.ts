import type { Feature } from '../../../model/feature.ts';

/** Ends the follows between members and the domains that they block. */
export const blockedFollowsFeature: Feature = {
  jobs: () => import('./blocked-domains.ts'),
  runsIf: ({ federation }) => federation,
  export: { noneBecause: 'it stores nothing' },
};
