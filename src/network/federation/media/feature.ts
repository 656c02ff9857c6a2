import type { Feature } from '../../model/feature.ts';
import { remoteImages } from './table.ts';

export const remoteMediaFeature: Feature = {
  tables: [remoteImages],
  export: { noneBecause: 'it stores nothing about local users' },
};
