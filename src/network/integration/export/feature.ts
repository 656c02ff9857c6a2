import type { Feature } from '../../model/feature.ts';

export const exportFeature: Feature = {
  export: { noneBecause: 'it stores nothing about users' },
};
