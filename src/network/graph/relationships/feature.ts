import type { Feature } from '../../model/feature.ts';

/** What follows, follow requests, blocks and mutes share: how two users are related, and lists of related users. */
export const relationshipsFeature: Feature = {
  export: { noneBecause: 'it is derived from other features' },
};
