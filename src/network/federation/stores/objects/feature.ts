import type { Feature } from '../../../model/feature.ts';
import { remoteObjects } from './table.ts';

export const remoteObjectsFeature: Feature = {
  tables: [remoteObjects],
  export: { noneBecause: 'it stores nothing about local users' },
};
