import type { Feature } from '../../model/feature.ts';

export const passwordResetFeature: Feature = {};
