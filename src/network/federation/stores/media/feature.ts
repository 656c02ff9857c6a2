import type { Feature } from '../../../model/feature.ts';
import { remoteImages } from './table.ts';

export const remoteMediaFeature: Feature = {
  tables: [remoteImages],
  jobs: () => import('./jobs.ts'),
  export: { noneBecause: 'it stores nothing about local users' },
};
