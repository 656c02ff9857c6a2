import type { Feature } from '../../model/feature.ts';

export const statisticsFeature: Feature = {};
