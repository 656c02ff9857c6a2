import type { Feature } from '../../model/feature.ts';
import { record } from './table.ts';

/** The audit trail of all staff actions. */
export const recordFeature: Feature = {
  tables: [record],
  resolvers: () => import('./resolvers.ts'),
  export: { noneBecause: "it is the staff's record" },
};
