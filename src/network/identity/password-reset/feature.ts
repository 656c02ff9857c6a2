import type { Feature } from '../../model/feature.ts';

export const passwordResetFeature: Feature = {
  export: { noneBecause: 'it stores nothing about users' },
};
