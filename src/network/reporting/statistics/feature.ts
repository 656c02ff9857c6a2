import type { Feature } from '../../model/feature.ts';

export const statisticsFeature: Feature = {
  export: { noneBecause: 'it stores nothing about users' },
};
