import type { Feature } from '../../model/feature.ts';

/** Lets an author check whether the users whom they mention are in the channel. */
export const channelMentionsFeature: Feature = {
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: 'it is derived from other features' },
};
