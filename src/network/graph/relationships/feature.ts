import type { Feature } from '../../model/feature.ts';

/** Shared by follows, follow requests, blocks and mutes: the relationship between two users, and lists of related users. */
export const relationshipsFeature: Feature = {
  export: { noneBecause: 'it is derived from other features' },
};
